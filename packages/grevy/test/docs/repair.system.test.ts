// "Write a worker" and "Repair an instance" of the first hour: the worker as the page has it fails, and the page's commands help.
import { spawn } from 'node:child_process';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { run } from '../run-program.js';
import { startServer } from '../running-server.js';

const pathOf = (relative: string): string => fileURLToPath(new URL(relative, import.meta.url));

it('leads from a worker that throws to an order that is done', { timeout: 120_000 }, async () => {
  // Given
  const page = await readFile(pathOf('../../../../docs/guides/getting-started.md'), 'utf8');
  const [, source = ''] = /^```js\n(.*?)^```$/ms.exec(page) ?? [];
  const retry = /^npx grevy (retry KEY .*)$/m.exec(page)?.[1];
  // Within the package, so that the worker finds the client.
  const folder = await mkdtemp(pathOf('../../dist/first-hour-'));
  await writeFile(join(folder, 'worker.mjs'), source);
  const server = await startServer(['--ephemeral']);
  const env = { ZEEBE_ADDRESS: server.address, ZEEBE_REST_ADDRESS: `http://${server.restAddress}` };
  const grevy = async (...args: string[]): Promise<string> => (await run('grevy', args, { env })).stdout;
  await writeFile(join(folder, 'order.bpmn'), await grevy('example'));
  await grevy('deploy', join(folder, 'order.bpmn'));
  const [key = ''] = (await grevy('create', 'order', '--variables', '{"total": 10}')).split(' ');

  // When
  const worker = spawn(process.execPath, [join(folder, 'worker.mjs')], {
    env: { ...process.env, ...env },
    stdio: 'ignore',
  });
  try {
    // Then
    await expect.poll(() => grevy('incidents'), { timeout: 60_000 }).toContain('There is no card to charge');
    expect(await grevy('incidents')).toContain(key);
    expect(await grevy('instance', key)).toContain('State: incident');

    // When
    const words = /^retry KEY --variables '(.*)'$/.exec(retry ?? '')?.[1] ?? '';
    await grevy('retry', key, '--variables', words);

    // Then
    await expect.poll(() => grevy('instance', key), { timeout: 60_000 }).toContain('State: completed');
  } finally {
    worker.kill();
    await server.stop();
    await rm(folder, { recursive: true });
  }
});
