// The description of an audit entry names its kind and its details, and can be read back (ADR 127).
import { expect, it } from 'vitest';
import { formatAuditDescription, formatInstructions, parseAuditDescription } from '../src/audited-kinds.js';

it.each([
  ['Document', { kind: 'Document', detail: '' }],
  ['Document link: a: b', { kind: 'Document link', detail: 'a: b' }],
  ['Documents', { kind: undefined, detail: 'Documents' }],
])('reads and writes "%s"', (text, description) => {
  expect(parseAuditDescription(text)).toEqual(description);
  expect(formatAuditDescription(description)).toBe(text);
});

it('counts an element at which an instance starts more than once', () => {
  const startInstructions = ['pay', 'ship', 'pay'].map((elementId) => ({ elementId }));
  expect(formatInstructions({ startInstructions, runtimeInstructions: [{ afterElementId: 'ship' }] })).toBe(
    'Start instructions: pay 2 times, ship. Runtime instructions: terminate after ship',
  );
});
