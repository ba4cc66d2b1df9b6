/** A NATS on this machine as an operator would run it: no broker starts or configures it. */
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePort } from '../network/free-port.js';
import { freezeProcess } from '../processes/frozen-process.js';
import { NATS_SERVER } from './nats-program.js';

export const LOGIN = { user: 'engine', password: 'a password of the tests' };
export const SYSTEM_LOGIN = { user: 'operator', password: 'another one' };

/** What docs/guides/external-nats.md says that the user needs. */
const PERMISSIONS = {
  publish: ['grevy.>', '_INBOX.>', '$JS.API.INFO', '$JS.API.STREAM.>', '$JS.API.DIRECT.GET.>'],
  subscribe: ['grevy.>', '_INBOX.>', '$JS.EVENT.ADVISORY.STREAM.LEADER_ELECTED.*'],
};

export interface ForeignNatsOptions {
  readonly size?: number;
  /** Changes the configuration of a server, which is fit for Grevy. */
  readonly change?: Change;
}

type Change = (fit: Configuration, index: number) => object;

export type Configuration = ReturnType<typeof fitConfiguration>;

export class ForeignNats {
  private constructor(
    readonly directory: string,
    readonly urls: readonly string[],
    private readonly servers: readonly ChildProcess[],
    private readonly configure: (index: number, change: Change) => Promise<string>,
  ) {}

  /** Does not wait until they answer. */
  static async start({ size = 1, change = (fit) => fit }: ForeignNatsOptions = {}): Promise<ForeignNats> {
    const directory = await mkdtemp(join(tmpdir(), 'grevy-foreign-nats-'));
    const free = new Set<number>();
    while (free.size < 2 * size) free.add(await freePort());
    const addresses = [...free].map((port) => `127.0.0.1:${port}`);
    const [clients, routes] = [addresses.slice(0, size), addresses.slice(size)];
    const configure = async (index: number, changed: Change): Promise<string> => {
      const cluster = {
        name: 'foreign',
        listen: routes[index],
        routes: routes.map((route) => `nats://${route}`),
      };
      const configuration = changed(
        fitConfiguration(`server-${index}`, clients[index] ?? '', directory),
        index,
      );
      const file = join(directory, `${index}.conf`);
      await writeFile(
        file,
        JSON.stringify({ ...configuration, ...(size > 1 ? { cluster } : {}) }, undefined, 2),
      );
      return file;
    };
    const servers: ChildProcess[] = [];
    for (const index of clients.keys()) {
      servers.push(spawn(NATS_SERVER ?? '', ['-c', await configure(index, change)], { stdio: 'ignore' }));
    }
    return new ForeignNats(
      directory,
      clients.map((address) => `nats://${address}`),
      servers,
      configure,
    );
  }

  /** Has the running servers load a changed configuration; the fit one by default. */
  async reload(change: Change = (fit) => fit): Promise<void> {
    for (const [index, server] of this.servers.entries()) {
      await this.configure(index, change);
      server.kill('SIGHUP');
    }
  }

  /** Its sockets stay open, and nothing answers on them. */
  async freeze(index: number): Promise<void> {
    await freezeProcess(this.servers[index]);
  }

  resume(index: number): void {
    this.servers[index]?.kill('SIGCONT');
  }

  /** How many lines in the log of the first server match. */
  async logCount(pattern: RegExp): Promise<number> {
    const log = await readFile(join(this.directory, 'server-0.log'), 'utf8');
    return log.split('\n').filter((line) => pattern.test(line)).length;
  }

  async kill(index: number): Promise<void> {
    const server = this.servers[index];
    if (server?.exitCode !== null || server.signalCode !== null) return;
    const ended = once(server, 'exit');
    server.kill('SIGKILL');
    await ended;
  }

  async destroy(): Promise<void> {
    await Promise.all(this.servers.map((_, index) => this.kill(index)));
    await rm(this.directory, { recursive: true, force: true });
  }
}

function fitConfiguration(name: string, listen: string, directory: string) {
  return {
    server_name: name,
    listen,
    log_file: join(directory, `${name}.log`),
    max_payload: 8 * 1024 * 1024,
    jetstream: { store_dir: join(directory, name), sync_interval: 'always' },
    accounts: {
      SYS: { users: [SYSTEM_LOGIN] },
      ENGINE: { jetstream: 'enabled', users: [{ ...LOGIN, permissions: PERMISSIONS }] },
    },
    system_account: 'SYS',
  };
}
