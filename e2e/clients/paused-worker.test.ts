// A worker that stands still, at a breakpoint or on a laptop that sleeps: others do its jobs, and afterwards it goes on over the
// connection that it has.
import { GrevyClient } from '@grevy/client';
import { startServer, type Server } from '@grevy/server';
import { spawn, type ChildProcess } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { freezeProcess } from '@grevy/test-support/processes/frozen-process';
import { until } from '@grevy/test-support/waiting/until';
import { deployWork, startWork } from '@grevy/test-support/clients/work-process';

/** Shorter than the pause. */
const LEASE_MS = 1_000;
const PACKAGE = fileURLToPath(new URL('../../packages/grevy/', import.meta.url));
/** Says `stream` whenever its stream is open, and the instance of each job that it takes. */
const WORKER = `
  import { GrevyClient } from '@grevy/client';
  const client = new GrevyClient({ environment: {}, address: process.argv[1] });
  client.openWorker({
    type: 'work', name: 'paused', stream: true, timeoutMs: ${LEASE_MS}, autoComplete: true, onError: () => {},
    metrics: { streamOpened: () => console.log('stream') },
    handler: ({ processInstanceKey }) => console.log(processInstanceKey),
  });`;

let server: Server;
let client: GrevyClient;
let worker: ChildProcess;
let said = '';

beforeEach(async () => {
  const quiet = (): void => undefined;
  server = await startServer({
    host: '127.0.0.1',
    port: 0,
    managementPort: 0,
    dataDirectory: undefined,
    recordsFile: undefined,
    logger: { trace: quiet, debug: quiet, info: quiet, warn: quiet, error: quiet },
  });
  const address = `127.0.0.1:${server.gatewayAddress.port}`;
  client = new GrevyClient({ environment: {}, address });
  await deployWork(client, 'work');
  const program = ['--input-type=module', '--eval', WORKER, address];
  worker = spawn(process.execPath, program, { cwd: PACKAGE, stdio: ['ignore', 'pipe', 'inherit'] });
  worker.stdout?.setEncoding('utf8').on('data', (text: string) => (said += text));
});
afterEach(async () => {
  worker.kill('SIGKILL');
  await client.close();
  await server.stop();
});

it.skipIf(process.platform === 'win32')('loses no job and no connection', async () => {
  // Given
  await until(() => said.includes('stream'), 'the stream is open');
  const [before = ''] = await startWork(client, 'work', 1);
  await until(() => said.includes(before), 'a job was pushed');

  // When
  await freezeProcess(worker);
  const meanwhile = new Set(await startWork(client, 'work', 3));
  const other = client.openWorker({
    type: 'work',
    autoComplete: true,
    handler: async ({ processInstanceKey }) => {
      meanwhile.delete(processInstanceKey);
    },
  });

  // Then
  await until(() => meanwhile.size === 0, 'another worker has done its jobs');
  await other.close();

  // When
  worker.kill('SIGCONT');
  const [after = ''] = await startWork(client, 'work', 1);

  // Then
  await until(() => said.includes(after), 'it has jobs again');
  expect(said.match(/stream/g)).toHaveLength(1);
});
