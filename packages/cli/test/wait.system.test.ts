// `grevy wait` as a process of its own, which only its own timers keep alive.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { ENTRIES } from '@grevy/test-support/processes/run-program';
import { expect, it, onTestFinished } from 'vitest';

it('fails at its timeout if the server never responds', async () => {
  const server = createServer((_, response) => response.destroy());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());

  const line = `wait 1 --timeout 2s --rest-address 127.0.0.1:${server.address().port}`;
  const child = spawn(process.execPath, [ENTRIES.grevy, ...line.split(' ')]);
  const [stderr, [exitCode]] = await Promise.all([text(child.stderr), once(child, 'close')]);

  expect(stderr).toContain('is not reachable');
  expect(exitCode).toBe(1);
});
