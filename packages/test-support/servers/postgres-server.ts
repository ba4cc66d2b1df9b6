/** A real PostgreSQL for tests, with TLS and one user who has a password. */
import { execFileSync, spawnSync } from 'node:child_process';
import { chownSync, mkdtempSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { devNull, tmpdir } from 'node:os';
import { join } from 'node:path';
import { makeCertificate } from '../network/certificates.js';
import { freePorts } from '../network/free-port.js';
import { condaPrograms } from '../processes/tool-cache.js';

const VERSION = process.env['GREVY_POSTGRESQL_VERSION'];
/** The programs of that version come from conda-forge. Without a version, the tests use those on the PATH. */
const PROGRAMS = VERSION === undefined ? '' : await condaPrograms('postgresql', VERSION);

export const hasPostgres =
  VERSION !== undefined ||
  ['initdb', 'pg_ctl', 'openssl'].every((program) => spawnSync(program, ['--help']).error === undefined);

export interface PostgresServer {
  readonly port: number;
  /** In PEM format. It is its own authority. */
  readonly certificate: string;
  /** Ends the server as a crash would, and keeps its data. */
  halt(): void;
  /** Starts a halted server again, at the same port. */
  resume(): void;
  /** Copies the data. The result replaces the server by that copy, like a failover to a replica that has fallen behind. */
  copy(): () => void;
  stop(): void;
}

const NOBODY = 65_534;
const WRITABLE_BY_OTHERS = 0o002;

interface Account {
  /** Absent if the files and processes belong to the user of the test. */
  readonly owner?: { readonly uid: number; readonly gid: number };
  /** The words in front of each command. */
  readonly launcher: readonly string[];
}

/**
 * PostgreSQL does not run as root, so root starts it as `nobody`. But `initdb` writes to the null device, which `nobody` may not
 * do on some machines, and `nobody` cannot reach downloaded programs in root's home. In these cases the server keeps the user of
 * the test, under another ID in a user namespace.
 */
function serverAccount(): Account {
  if (process.getuid?.() !== 0) return { launcher: [] };
  if (VERSION === undefined && statSync(devNull).mode & WRITABLE_BY_OTHERS)
    return { owner: { uid: NOBODY, gid: NOBODY }, launcher: [] };
  return { launcher: ['unshare', '--user', `--map-user=${NOBODY}`, `--map-group=${NOBODY}`] };
}

/** @param host the name in its certificate; it listens on 127.0.0.1 */
export async function startPostgres(user: string, password: string, host: string): Promise<PostgresServer> {
  const directory = mkdtempSync(join(tmpdir(), 'grevy-postgres-'));
  const { owner, launcher } = serverAccount();
  const { key, cert } = makeCertificate(join(directory, 'database'), { host: `DNS:${host}` });
  const file = (name: string, content: Buffer | string): string => {
    const path = join(directory, name);
    writeFileSync(path, content, { mode: 0o600 });
    if (owner !== undefined) chownSync(path, owner.uid, owner.gid);
    return path;
  };
  if (owner !== undefined) chownSync(directory, owner.uid, owner.gid);
  const run = (program: string, ...args: readonly string[]): void => {
    const [command = program, ...words] = [
      ...launcher,
      join(PROGRAMS, program),
      '-D',
      join(directory, 'data'),
      ...args,
    ];
    execFileSync(command, words, {
      ...owner,
      cwd: directory,
      env: { PATH: process.env['PATH'] },
    });
  };
  const login = ['-U', user, '--pwfile', file('password', password), '-A', 'scram-sha-256'];
  run('initdb', ...login, '-E', 'UTF8', '--no-locale', '--no-sync');
  const [port = 0] = await freePorts(1);
  const settings = Object.entries({
    port,
    listen_addresses: '127.0.0.1',
    unix_socket_directories: directory,
    fsync: 'off',
    timezone: 'UTC',
    ssl: 'on',
    ssl_cert_file: file('server.crt', cert),
    ssl_key_file: file('server.key', key),
  }).map(([name, value]) => `-c ${name}=${value}`);
  const log = file('log', '');
  let isRunning = false;
  const resume = (): void => {
    try {
      if (!isRunning) run('pg_ctl', 'start', '-w', '-l', log, '-o', settings.join(' '));
    } catch (error) {
      throw new Error(`PostgreSQL did not start: ${readFileSync(log, 'utf8')}`, { cause: error });
    }
    isRunning = true;
  };
  const halt = (): void => {
    if (isRunning) run('pg_ctl', 'stop', '-w', '-m', 'immediate');
    isRunning = false;
  };
  resume();
  return {
    port,
    certificate: cert.toString(),
    halt,
    resume,
    copy() {
      const [data, copy] = [join(directory, 'data'), join(directory, 'copy')];
      halt();
      execFileSync('cp', ['-a', data, copy]);
      resume();
      return () => {
        halt();
        rmSync(data, { recursive: true });
        renameSync(copy, data);
        resume();
      };
    },
    stop() {
      halt();
      rmSync(directory, { recursive: true });
    },
  };
}
