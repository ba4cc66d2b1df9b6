// A broker's copy of the rules.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { VALUE_TYPES } from '@grevy/protocol';
import { expect, onTestFinished, test } from 'vitest';
import { rulesFile } from '../../src/rules/rules-file.js';

test('the copy is read back, and a missing or changed one counts as none', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'grevy-rules-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const [file, path] = [rulesFile(directory), join(directory, 'rules.txt')];
  const rules = [{ name: 'grevy.readModel.retention', value: '"90d"', statedBy: 'broker 0' }];
  const copy = VALUE_TYPES.RULES.value.create({ version: 3, id: 'a', rules });
  expect(await file.read()).toBeUndefined();

  await file.write(copy);
  expect(await file.read()).toEqual(copy);

  writeFileSync(path, readFileSync(path, 'utf8').replace('90d', '10d'));
  expect(await file.read()).toBeUndefined();
});
