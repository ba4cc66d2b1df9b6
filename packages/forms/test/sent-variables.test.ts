// What an open form sends when its variables have changed since it opened, or are of another kind than its fields expect.
import { describe, expect, it } from 'vitest';
import { field, group, hiddenIf, list } from '@grevy/test-support/models/form-rules';
import { fillIn, OutdatedForm, sentVariables } from '../src/index.js';
import { task, textsOf } from './task.js';

const MASKED = '(hidden)';
const OUTDATED = 'outdated';

function sent(component, opened, latest = opened, entries = {}) {
  const form = task([component], opened).open();
  expect(fillIn(form, JSON.stringify(entries))).toEqual([]);
  try {
    return JSON.parse(sentVariables(form, textsOf(latest)).variables);
  } catch (error) {
    if (error instanceof OutdatedForm) return OUTDATED;
    throw error;
  }
}

describe('an untouched field', () => {
  it.each([
    ['sends what the person saw', {}, { x: 1, other: 2 }, { x: 1 }],
    ['does not overwrite a newer value', {}, { x: 2 }, OUTDATED],
    ['does not restore a removed variable', {}, {}, OUTDATED],
    ['leaves a newer value if it is read-only', { readonly: true }, { x: 2 }, {}],
    ['sends nothing if it is disabled', { disabled: true }, {}, {}],
    ['sends nothing if it is hidden', hiddenIf('=true'), {}, {}],
    ['leaves a value that has become masked', {}, { x: MASKED }, {}],
  ])('%s', (_, more, latest, expected) => {
    expect(sent(field('number', 'x', more), { x: 1 }, latest)).toEqual(expected);
  });

  it.each([
    [{}, { x: '' }, { x: null }],
    [{ x: null }, { x: null }, { x: null }],
  ])('that showed %j is sent empty over %j', (opened, latest, expected) => {
    expect(sent(field('number', 'x'), opened, latest)).toEqual(expected);
  });

  it.each([
    [{}, { '/x': '/x' }],
    [hiddenIf('=true'), {}],
  ])('with rules and %j names the masked values %j for the server to validate', (more, expected) => {
    const form = task([field('number', 'x', { validate: { min: 1 }, ...more })], { x: MASKED }).open();
    expect(sentVariables(form)).toEqual({ variables: '{}', keptValues: expected });
  });
});

it.each([
  ['a.n', { a: { n: 1, b: 1 } }, { a: { n: 1, b: 2 } }, { a: { n: 5 } }, { a: { n: 5, b: 2 } }],
  ['a.n', { a: { n: 1 } }, { a: MASKED }, { a: { n: 5 } }, OUTDATED],
  ['n', { n: 1 }, { n: 2 }, { n: 5 }, OUTDATED],
  ['n', { n: 1 }, { n: 5 }, { n: 5 }, { n: 5 }],
  ['n', {}, { n: null }, { n: 5 }, { n: 5 }],
  ['a.n', { a: { n: 1, iban: MASKED } }, { a: { n: 2, iban: MASKED } }, {}, OUTDATED],
  ['a.0.n', { a: [{ id: 1 }, { id: 2 }] }, { a: [{ id: 2 }, { id: 1 }] }, { a: [{ n: 5 }] }, OUTDATED],
  ['a.n', { a: 'text' }, undefined, {}, { a: 'text' }],
  ['a.n', { a: 'text' }, undefined, { a: { n: 5 } }, { a: { n: 5 } }],
  ['a.1', { a: [1, 2, 3] }, undefined, { a: { 1: 5 } }, { a: [1, 5, 3] }],
  ['a.2', { a: [1] }, undefined, { a: { 2: 5 } }, { a: [1, null, 5] }],
  ['a.1', {}, undefined, { a: { 1: 5 } }, { a: [null, 5] }],
  ['a.1', { a: { b: 1 } }, undefined, { a: { 1: 5 } }, { a: { b: 1, 1: 5 } }],
])('the key %s, opened with %j and now at %j, merges the entries %j', (key, opened, latest, entries, is) => {
  expect(sent(field('number', key), opened, latest, entries)).toEqual(is);
});

it.each([
  [field('checkbox', 'inner.ok'), 'text'],
  [list({ path: 'inner' }, field('number', 'm')), 'text'],
])('an entry beside %j leaves a value of another kind alone', (component, inner) => {
  const fields = group({ path: 'a' }, field('number', 'n'), component);
  expect(sent(fields, { a: { inner } }, undefined, { a: { n: 5 } })).toEqual({ a: { inner, n: 5 } });
});

describe('a list that somebody else has changed', () => {
  const [one, two] = [1, 2].map((n) => ({ id: n, n }));
  const masked = [1, 2].map((n) => ({ n, iban: MASKED }));
  const FIXED = { allowAddRemove: false };

  it.each([
    ['in a field', {}, [one], [{ ...one, n: 9 }], OUTDATED],
    ['in a field, with fixed rows', FIXED, [one], [{ ...one, n: 9 }], OUTDATED],
    ['outside the fields', {}, [one], [{ ...one, id: 9 }], OUTDATED],
    ['in its order', {}, [one, two], [two, one], OUTDATED],
    ['by a row that the person could remove', {}, [one], [one, two], OUTDATED],
    ['in its order, beside masked values', {}, masked, masked.toReversed(), OUTDATED],
    ['by a row that the person cannot remove', FIXED, [one], [one, two], OUTDATED],
    [
      'by a row, beside a masked value',
      {},
      [{ ...one, id: MASKED }],
      [{ ...one, id: MASKED }, two],
      OUTDATED,
    ],
    ['while it is read-only', { readonly: true }, [one], [one, two], {}],
  ])('%s', (_, more, rows, latest, expected) => {
    expect(sent(list(more, field('number', 'n')), { rows }, { rows: latest })).toEqual(expected);
  });
});

it('keeps the rows that have no editable field, and adds such a row as an empty object', () => {
  const rows = list({}, field('number', 'n', { disabled: true }));
  expect(sent(rows, { rows: [{ n: 1 }] }, undefined, { rows: [{}, {}] })).toEqual({ rows: [{ n: 1 }, {}] });
});
