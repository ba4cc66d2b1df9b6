// A second Ctrl-C ends the server, whatever its threads are doing.
import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { directoryWith } from '@grevy/test-support/mocks/temporary-files';
import { ORDER_FILE } from '@grevy/test-support/models/order-file';
import { run } from '@grevy/test-support/processes/run-program';
import { startServer } from '@grevy/test-support/server/running-server';
import { expect, it, onTestFinished } from 'vitest';

const EVENTUALLY = { timeout: 20_000 };

it('ends although a thread hangs in a system call', async () => {
  const directory = directoryWith({
    // Opening a pipe waits for its other end, and nothing can interrupt the thread meanwhile.
    'hanging.mjs': `import { openSync, writeFileSync } from 'node:fs';
      export default class {
        configure() {}
        exportBatch() {
          writeFileSync(new URL('hangs', import.meta.url), '');
          openSync(new URL('pipe', import.meta.url), 'r');
        }
      }`,
  });
  execFileSync('mkfifo', [join(directory, 'pipe')]);
  const server = await startServer(['--data', join(directory, 'data')], {
    ZEEBE_BROKER_EXPORTERS_HANGING_JARPATH: join(directory, 'hanging.mjs'),
  });
  onTestFinished(async () => void (await server.stop('SIGKILL')));
  await run('grevy', ['deploy', ORDER_FILE, '--address', server.address]);
  await expect.poll(() => existsSync(join(directory, 'hangs')), EVENTUALLY).toBe(true);

  server.process.kill('SIGINT');
  await expect.poll(server.output, EVENTUALLY).toContain('SIGINT: stopping');
  server.process.kill('SIGINT');

  await expect.poll(() => server.process.exitCode ?? server.process.signalCode, EVENTUALLY).not.toBeNull();
  expect(server.output()).toContain('Stopping immediately');
});
