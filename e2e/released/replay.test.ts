// Records that a server of the released commit has written with --records become a test, as those of today's servers do.
import { replay } from '@grevy/testing/replay';
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

it('an instance of an older server is replayed', () => {
  const records = readFileSync(new URL('records.jsonl', import.meta.url), 'utf8');
  const { processId, test } = replay(records);
  expect(processId).toBe('order');
  expect(test).toContain("const order = await engine.start('order', { total: 9007199254740993n });");
  expect(test).toContain("await engine.jobAt('work').fail({ errorMessage: 'busy', retries: 2 });");
  expect(test).toContain("toHavePassed('start', 'work', 'end')");
});
