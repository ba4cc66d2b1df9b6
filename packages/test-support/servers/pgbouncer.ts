/** A real PgBouncer in transaction mode, in front of a test's PostgreSQL. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import { directoryWith } from '../mocks/temporary-files.js';
import { freePorts } from '../network/free-port.js';

const PROGRAM = '/usr/sbin/pgbouncer';

export const hasPgBouncer = spawnSync(PROGRAM, ['--version']).error === undefined;

/** Resolves to its port. It ends with the test. */
export async function startPgBouncer(databasePort: number, user: string, password: string): Promise<number> {
  const [port = 0] = await freePorts(1);
  const directory = directoryWith({
    users: `"${user}" "${password}"\n`,
    'pgbouncer.ini': `[databases]
* = host=127.0.0.1 port=${databasePort}
[pgbouncer]
listen_addr = 127.0.0.1
listen_port = ${port}
unix_socket_dir =
auth_type = scram-sha-256
auth_file = users
pool_mode = transaction
server_login_retry = 1
`,
  });
  // PgBouncer does not run as root.
  chmodSync(directory, 0o755);
  const account = process.getuid?.() === 0 ? ['--user', 'nobody'] : [];
  const child = spawn(PROGRAM, [...account, join(directory, 'pgbouncer.ini')], { cwd: directory });
  const ended = once(child, 'exit');
  onTestFinished(async () => {
    child.kill('SIGKILL');
    await ended;
  });
  let output = '';
  child.stderr.on('data', (text: Buffer) => (output += text.toString()));
  await expect.poll(() => output, { timeout: 30_000 }).toContain('process up');
  return port;
}
