// A Grevy of any commit, started with its command line, with its own client in another process.
import { connect } from 'node:net';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { Child } from './child.mjs';
import { freePort } from '../free-port.mjs';

/** Flags of the servers' Node.js, such as `--cpu-prof --cpu-prof-dir=profiles`. */
const SERVER_FLAGS = (process.env.BENCH_SERVER_FLAGS ?? '').split(' ').filter((flag) => flag !== '');

const path = (name) => fileURLToPath(new URL(name, import.meta.url));

export async function whenListening(port) {
  for (;;) {
    const socket = connect(port, '127.0.0.1');
    const isThere = await new Promise((resolve) => {
      socket.once('connect', () => resolve(true)).once('error', () => resolve(false));
    });
    socket.destroy();
    if (isThere) return;
    await new Promise((resolve) => setTimeout(resolve, 5));
  }
}

export class Grevy {
  /**
   * @param args further arguments of `grevy start`
   * @param variables further ones of server and client
   */
  static async start(folder, directory, args = [], variables = {}) {
    const env = { ...process.env, ZEEBE_BROKER_BACKPRESSURE_ENABLED: 'false', ...variables };
    const [port, managementPort] = [await freePort(), await freePort()];
    const library = pathToFileURL(join(folder, 'packages/client/dist/index.js')).href;
    const client = new Child(path('./grevy-client-main.mjs'), [library, `127.0.0.1:${port}`], { env });
    await client.next();
    const startedAt = performance.now();
    const server = new Child(
      join(folder, 'packages/grevy/dist/main.js'),
      [
        'start',
        '--data',
        directory,
        '--host',
        '127.0.0.1',
        '--port',
        port,
        '--management-port',
        managementPort,
        ...args,
      ],
      {
        cwd: directory,
        execArgv: ['--import', path('./report-usage.mjs'), ...SERVER_FLAGS],
        env,
      },
    );
    await whenListening(port);
    const grevy = new Grevy(server, client);
    await client.ask({ task: 'first' });
    grevy.firstInstanceMs = performance.now() - startedAt;
    return grevy;
  }

  constructor(server, client) {
    this.server = server;
    this.client = client;
  }

  /** Seconds that `count` instances took. */
  async run(count, inFlight, variables) {
    return await this.#ask({ task: 'run', count, inFlight, variables });
  }

  /** Milliseconds from the creation of each instance to its end. */
  async steady(count, intervalMs) {
    return await this.#ask({ task: 'steady', count, intervalMs });
  }

  /** Seconds that instances with many tasks took; see `runManyTasks`. */
  async manyTasks(process, options) {
    return await this.#ask({ task: 'manyTasks', process, ...options });
  }

  async deployManyTasks() {
    await this.#ask({ task: 'deployManyTasks' });
  }

  async usage() {
    const { cpuMs, rssMb } = await this.server.ask('usage');
    return { serverCpuMs: cpuMs, allCpuMs: cpuMs + (this.clientCpuMs ?? 0), rssMb };
  }

  async stop() {
    await this.client.ask({ task: 'close' });
    await this.server.stop();
  }

  async #ask(question) {
    const { result, cpuMs } = await this.client.ask(question);
    this.clientCpuMs = cpuMs;
    return result;
  }
}
