import { execFile } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { expect, it } from 'vitest';

const child = (name: string): string => fileURLToPath(new URL(`children/${name}`, import.meta.url));

it('given threads of partitions that end while they start, then the start fails, says so, and the process ends', async () => {
  const directory = await mkdtemp(join(tmpdir(), 'grevy-ended-'));

  const { stdout } = await promisify(execFile)(process.execPath, [
    '--import',
    new URL('children/ending-threads.mjs', import.meta.url).href,
    child('starting-broker.mjs'),
    directory,
  ]);

  expect(stdout.trim()).toMatch(/^Error: The thread of partition [12] has ended$/);
  await rm(directory, { recursive: true });
});
