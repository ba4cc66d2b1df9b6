// The pages about BPMN say what the golden transcripts show. `node scripts/compatibility.mjs` regenerates them.
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { compatibilityPages } from './support/compatibility/page.js';

const { reference, evidence, unproven } = compatibilityPages();

it('has a transcript for every symbol of BPMN', () => {
  expect(unproven).toEqual([]);
});

it.each([
  ['docs/reference/bpmn.md', reference],
  ['docs/contributing/bpmn-evidence.md', evidence],
])('has a current %s', (path, text) => {
  const page = new URL(`../../../${path}`, import.meta.url);
  if (process.env['UPDATE_COMPATIBILITY'] === '1') writeFileSync(page, text);
  expect(readFileSync(page, 'utf8'), 'Run node scripts/compatibility.mjs').toBe(text);
});
