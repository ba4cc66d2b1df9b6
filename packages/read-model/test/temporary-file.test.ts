import { cpSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { startReadModel } from '@grevy/read-model';
import { SYSTEM_RUNTIME } from '@grevy/runtime';

it('removes the temporary read model of a killed process, but not that of a running one', async () => {
  const parent = mkdtempSync(join(tmpdir(), 'temporary-read-models-'));
  onTestFinished(() => rmSync(parent, { recursive: true }));
  vi.stubEnv('TMPDIR', parent);
  const start = () => startReadModel({ directory: undefined, runtime: SYSTEM_RUNTIME });
  const running = await start();
  // Nobody holds the lock of the copy.
  cpSync(dirname(running.file), join(parent, 'grevy-read-model-killed'), { recursive: true });

  await (await start()).close();

  expect(readdirSync(parent)).toEqual([basename(dirname(running.file))]);
  await running.close();
  expect(readdirSync(parent)).toEqual([]);
});
