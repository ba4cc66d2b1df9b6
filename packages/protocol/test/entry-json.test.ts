// The JSON form of the entries of an import loses nothing, and names the field that is wrong.
import { expect, it } from 'vitest';
import {
  entryDifferences,
  entryFromJson,
  entryToJson,
  INSTANCE_ENTRIES,
  RESOURCE_ENTRIES,
} from '../src/index.js';

const JOB = { type: 'JOB', key: '11258999068426245', value: { type: 'pack', retries: 3 } };
const read = (json: object) => entryFromJson(INSTANCE_ENTRIES, JSON.stringify(json, undefined, 2));

it('keeps keys and numbers beyond 2^53, makes documents canonical, and leaves defaults out', () => {
  const { entry } = read({
    ...JOB,
    createdMs: 0,
    value: { ...JOB.value, variables: '{ "n": 9007199254740993 }' },
  });
  expect(entryToJson(entry)).toBe(
    '{"type":"JOB","key":"11258999068426245","value":{"type":"pack","retries":3,"variables":"{\\"n\\":9007199254740993}"}}',
  );
});

it('keeps the bytes of a file', () => {
  const value = {
    formId: 'f',
    version: 1,
    formKey: '2251799813685249',
    resourceName: 'f.form',
    resource: 'AP/+gA==',
  };
  const { entry } = entryFromJson(RESOURCE_ENTRIES, JSON.stringify({ type: 'FORM', value }));
  expect([...entry.value.value.resource]).toEqual([0, 255, 254, 128]);
  expect(JSON.parse(entryToJson(entry)).value).toEqual(value);
});

it.each([
  ['type', { ...JOB, type: 'constructor' }],
  ['key', { ...JOB, key: 5 }],
  ['key', { type: 'JOB', value: {} }],
  ['state', { ...JOB, state: 'DONE' }],
  ['value.retries', { ...JOB, value: { retries: 2 ** 31 } }],
  ['value.deadline', { ...JOB, value: { deadline: 1.5 } }],
  ['value.colour', { ...JOB, value: { colour: 'red' } }],
  ['value.tags[1]', { ...JOB, value: { tags: ['a', null] } }],
  ['value.worker', { ...JOB, value: { worker: '\ud800' } }],
  ['value.customHeaders', { ...JOB, value: { customHeaders: '[]' } }],
  ['value.customHeaders', { ...JOB, value: { customHeaders: '{} {}' } }],
  ['', []],
])('rejects a wrong %s', (path, json) => {
  expect(read(json)).toMatchObject({ ok: false, path, message: expect.stringContaining(path) });
});

it('tells which entries are missing, unexpected or different, but ignores what the engine does not keep', () => {
  const job = (key: string, more: object = {}) => read({ ...JOB, key, ...more }).entry;
  const imported = [job('1', { createdMs: 5 }), job('2'), job('3')];
  const stored = [job('4'), job('2', { value: { type: 'pack', retries: 2 } }), job('1')];
  expect(entryDifferences(imported, stored)).toEqual([
    'JOB 2 differs in value.retries',
    'JOB 3 is missing',
    'JOB 4 is unexpected',
  ]);
});
