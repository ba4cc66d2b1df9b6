// Values are indented for people, and reach the server as they were.
import { expect, it } from 'vitest';
import { hasNestedObject, prettyJson } from '../src/format/json.js';
import { MAX_JSON_INDENT } from '../src/limits.js';
import { editOf } from '../src/repair/value-edits.js';

const EXACT = String.raw`{"2":12345678901234567890,"1":1.10,"note":"a  \"b\", {c}: \\","none":[]}`;

it('sends an indented value with the digits, the order of keys and the strings that it had', () => {
  const field = { path: 'claim', scopeKey: '1', type: 'OBJECT', value: '{}', isMasked: false };
  expect(editOf({ field, type: 'JSON', text: prettyJson(EXACT) }).value.text).toBe(EXACT);
});

it('indents the beginning of a truncated value, and leaves its last string as it is', () => {
  expect(prettyJson('{"a":1,"b":"two words, [and] mo…')).toBe('{\n  "a": 1,\n  "b": "two words, [and] mo…');
  expect(prettyJson('two words, no JSON')).toBe('two words, no JSON');
});

it('shows the emoji that the server has escaped', () => {
  expect(prettyJson(String.raw`["\uD83D\uDE00"]`)).toBe('[\n  "😀"\n]');
  expect(prettyJson(String.raw`"\uD83D\uDE00"`)).toBe('"😀"');
});

it('limits the indentation of a very deep value', () => {
  const lines = prettyJson('['.repeat(500) + ']'.repeat(500)).split('\n');
  expect(Math.max(...lines.map((line) => line.search(/\S/)))).toBe(2 * MAX_JSON_INDENT);
});

it('knows the results of decisions that need more than a line', () => {
  expect(['{"a":"{"}', '[1,2]', '[{"a":1}]', '{"a":{}}'].map(hasNestedObject)).toEqual([
    false,
    false,
    true,
    true,
  ]);
});
