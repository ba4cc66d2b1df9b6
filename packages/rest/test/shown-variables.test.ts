// The values of a correction's report go through the masks of the read model, together with those that the request has sent.
import { ALL_PERMISSIONS } from '@grevy/protocol';
import { describe, expect, it, vi } from 'vitest';
import { editsForEngine } from '../src/corrections/expected-values.js';
import { shownChange, shownReport } from '../src/corrections/shown-report.js';
import { HIDDEN, MaskedValue, shownVariables } from '../src/corrections/shown-variables.js';

const variable = (name, before, after?) => ({
  bpmnProcessId: 'p',
  processInstanceKey: 7,
  name,
  before,
  after,
});

function callWith(masked: object[]) {
  const ask = vi.fn(async () => masked);
  const access = { permissions: ALL_PERMISSIONS, maskedVariables: ['iban'] };
  return { ask, call: { access, currentReadModel: async () => ({ ask }) } };
}

it.each([
  [['name'], '"Ann"', false],
  [['iban'], HIDDEN, true],
  [['iban', 'no'], HIDDEN, true],
  [['iban', 'bank'], undefined, false],
])('shows the path %j as %s', (path, text, isMasked) => {
  const value = new MaskedValue('{"name":"Ann","iban":{"no":1}}', `{"name":"Ann","iban":${HIDDEN}}`);
  expect([value.textAt(path), value.isMaskedAt(path)]).toEqual([text, isMasked]);
});

it('hides a value for which the read model has no answer, and keeps an unchanged one', async () => {
  const { call } = callWith([
    { before: '1', after: null },
    { before: null, after: '2' },
  ]);
  const shown = await shownVariables(
    [variable('a', '1'), variable('b', null, '2'), variable('c', '3', '4')],
    {},
    call,
  );
  expect(shown.map(({ before, after }) => [before.textAt([]), after.textAt([])])).toEqual([
    ['1', '1'],
    [undefined, '2'],
    [HIDDEN, HIDDEN],
  ]);
});

it('gives the masks each sent value under the names on its path', async () => {
  const { call, ask } = callWith([]);
  const edits = [
    { path: 'payees[1].bank.iban', value: '"DE"' },
    { path: 'removed' },
    { path: '[', value: '1' },
  ];
  const request = { edits, variables: '{"a":1}', localVariables: [{ variables: '{"b":2}' }] };
  await shownVariables([variable('a', '1')], request, call);
  expect(ask.mock.lastCall[1].given).toEqual([
    { name: 'a', value: '1' },
    { name: 'b', value: '2' },
    { name: 'payees', value: '{"bank":{"iban":"DE"}}' },
  ]);
});

describe('an expected value', () => {
  const payee = (iban: string, id = '7') => `{"iban":${iban},"id":${id}}`;
  const STORED = payee('"DE02"');
  const WHOLE = [{ edit: 0, part: { variable: 0, path: [] } }];

  /** Resolves to the expected value that the engine gets, or to the reason of the rejection. */
  function sentFor(expected: string, { edits = WHOLE, id = '7' } = {}) {
    const { call } = callWith([{ before: payee(HIDDEN, id) }]);
    const report = { variables: [variable('payee', payee('"DE02"', id))], edits };
    return editsForEngine([{ path: 'payee', value: '1', expected }], 'UPDATE', call, async () => report).then(
      ([edit]) => edit.expected,
      (error) => error.typedReason ?? error.message,
    );
  }
  const UNEXPECTED = { kind: 'UNEXPECTED_VALUE', path: 'payee' };

  it.each([
    ['is replaced by the stored one if it looks like that', payee(HIDDEN), {}, STORED],
    ['may have another order and spelling', `{"id":7.0,"iban":${HIDDEN}}`, {}, STORED],
    ['is rejected if a visible part has changed', payee(HIDDEN, '8'), {}, UNEXPECTED],
    ['is rejected if it is the real one', STORED, {}, { ...UNEXPECTED, isMasked: true }],
    [
      'is rejected if the path has no value in one of its scopes',
      HIDDEN,
      { edits: ['bank', 'iban'].map((name) => ({ edit: 0, part: { variable: 0, path: [name] } })) },
      UNEXPECTED,
    ],
    ['is not sent for an edit that is skipped', STORED, { edits: [] }, undefined],
    [
      'is rejected for a variable that is too large for the report',
      STORED,
      { edits: [{ edit: 0 }] },
      `The variable of 'payee' is too large to be compared with masks. Leave out "expected"`,
    ],
  ])('%s', async (_, expected, options, sent) => {
    expect(await sentFor(expected, options)).toEqual(sent);
  });

  it.each([
    ['9007199254740993', '9007199254740992'],
    ['0.12345678901234567891', '0.12345678901234567892'],
  ])('is compared with every digit of %s', async (id, other) => {
    expect(await sentFor(payee(HIDDEN, id), { id })).toBe(payee('"DE02"', id));
    expect(await sentFor(payee(HIDDEN, other), { id })).toEqual(UNEXPECTED);
  });

  it('needs no dry run for a caller who sees all values', async () => {
    const [edits, dryRun] = [[{ path: 'payee', value: '1', expected: STORED }], vi.fn()];
    const call = { access: { permissions: ALL_PERMISSIONS, maskedVariables: [] } };
    expect([await editsForEngine(edits, 'UPDATE', call, dryRun), dryRun.mock.calls]).toMatchObject([
      edits,
      [],
    ]);
  });
});

describe('while the read model is down', () => {
  const CHANGE = { kind: 'REPLACED', name: 'a', bpmnProcessId: 'p', processInstanceKey: 7, count: 1 };
  const lost = { lostFields: [{ path: ['DE02'] }], hasMoreLostFields: false };
  const down = { ...callWith([]).call, currentReadModel: () => Promise.reject(new Error('Down')) };

  it('a dry run fails, but a change that was made is reported without the names of lost fields', async () => {
    const report = {
      ...{ variables: [variable('a', '1', '2')], edits: [], kept: [], steps: [] },
      changes: [{ ...CHANGE, ...lost, changedCount: 1 }],
    };

    await expect(shownReport(report, {}, true, down)).rejects.toThrow('Down');
    expect((await shownReport(report, {}, false, down)).changes).toEqual([
      { kind: 'REPLACED', name: 'a', count: 1, lostFields: [], hasMoreLostFields: true },
    ]);
  });

  it.each([false, true])(
    'lost fields are named if nothing is masked (more: %s)',
    async (hasMoreLostFields) => {
      const call = { ...down, access: { ...down.access, maskedVariables: [] } };
      expect(await shownChange({ ...CHANGE, ...lost, hasMoreLostFields }, call)).toMatchObject({
        lostFields: ['DE02'],
        hasMoreLostFields,
      });
    },
  );
});
