// `npm install CLONE/packages/client`: npm links the folder of a clone that nobody has built yet.
import { execFile } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, it, onTestFinished } from 'vitest';
import { applicationWith } from '@grevy/test-support/install/application';
import { ROOT } from '@grevy/test-support/install/archives';

it('is imported and required from the folder of a fresh clone', { timeout: 900_000 }, async () => {
  // Given
  const clone = await mkdtemp(join(tmpdir(), 'grevy-clone-'));
  onTestFinished(() => rm(clone, { recursive: true }));
  await promisify(execFile)('git', ['clone', '--quiet', '--depth', '1', `file://${ROOT}`, clone]);

  // When
  const application = await applicationWith([join(clone, 'packages/client')], {
    'imports.mjs': `import { GrevyClient } from '@grevy/client'; console.log(typeof GrevyClient);`,
    'requires.cjs': `console.log(typeof require('@grevy/client').GrevyClient);`,
  });
  onTestFinished(() => application.remove());

  // Then
  expect(await application.run(undefined, 'node', 'imports.mjs')).toBe('function\n');
  expect(await application.run(undefined, 'node', 'requires.cjs')).toBe('function\n');
});
