// The findings about one hierarchy are limited, but each kind is listed, because users accept them by kind (spec 37 §6).
import { expect, it } from 'vitest';
import { Findings } from '../src/import/findings.js';
import { MAX_IMPORT_FINDINGS } from '../src/limits.js';

it('lists rejections first, and beyond the limit only the first finding of another kind', () => {
  const findings = new Findings();
  for (let key = 0; key <= MAX_IMPORT_FINDINGS; key++)
    findings.add('missing-subscription', 'The element', key, 'has no timer');
  for (const key of [1, 2]) findings.add('changed-input-collection', 'The loop', key, 'has other items');
  expect(findings.isRejected).toBe(false);

  for (const key of [1, 2]) findings.add('invalid-key', 'The job', key, 'is of another partition');

  expect(findings.isRejected).toBe(true);
  expect(findings.all.map(({ kind }) => kind)).toEqual([
    'invalid-key',
    'invalid-key',
    ...Array(MAX_IMPORT_FINDINGS).fill('missing-subscription'),
    'changed-input-collection',
  ]);
  expect(findings.all.at(-1).reason).toBe('The loop 1 has other items.');
});
