// How the results of the requests of one command that edits variables are added up and described.
import { expect, it } from 'vitest';
import { formatKept, reportOf } from '../src/commands/variables/edit-report.js';
import { MAX_PREVIEWED_STEPS } from '../src/limits.js';
import { containing } from './mock-api.js';

const change = (fields = {}) => ({
  kind: 'REPLACED',
  name: 'a',
  elementId: 'p',
  count: 1,
  lostFields: [],
  ...fields,
});
const step = (fields = {}) => ({ elementId: 'pay', elementInstanceKey: '7', inputs: [], ...fields });
const NOTHING = { changes: [], kept: [], hasMoreKept: false };
const linesOf = (result, isDryRun = true) =>
  reportOf([{ ...NOTHING, ...result }], [{ path: 'a.b', value: '5' }], isDryRun).lines;

it.each([
  [{ path: 'a.b' }, false, 'Replaced a.b in p with a number.'],
  [{ kind: 'REMOVED', count: 2 }, true, 'Would remove a in 2 instances of p.'],
  [{ lostFields: ['x'] }, false, 'Replaced a in p. It has lost the field x.'],
  [
    { lostFields: ['x', 'y'], hasMoreLostFields: true },
    true,
    'Would replace a in p. It would lose the fields x, y and more.',
  ],
  [{ hasMoreLostFields: true }, true, 'Would replace a in p. It would lose fields.'],
])('describes the change %j (dry run: %s)', (fields, isDryRun, line) => {
  expect(linesOf({ changes: [change(fields)] }, isDryRun)).toEqual([line]);
});

it('adds up the changes that differ only in their instances', () => {
  const results = [change({ scopeKey: '1' }), change({ name: 'b' }), change({ scopeKey: '2', count: 2 })].map(
    (each) => ({ ...NOTHING, changes: [each] }),
  );
  expect(reportOf(results, [], true).fields).toEqual({
    variables: [change({ scopeKey: '1', count: 3 }), change({ name: 'b' })],
    kept: [],
    hasMoreKept: false,
  });
  expect(reportOf([], [], true)).toEqual({ lines: [], fields: {} });
});

it('shows the inputs of steps only in a dry run', () => {
  const inputs = [
    { path: 'x', after: '1', isChanged: true },
    { path: 'y', before: '2' },
    { path: 'z', before: '3', isChanged: true },
  ];
  const result = {
    steps: [step({ inputs }), step({ inputs: [{ path: 'x' }] }), step({ isIncomplete: true })],
    hasMoreSteps: true,
  };
  expect(linesOf(result)).toEqual([
    'The variables have these values already.',
    'Inputs of pay (key 7):',
    '* x: (missing) -> 1',
    '  y: 2',
    '* z: 3 -> (missing)',
    'Inputs of pay (key 7), of which none changes:',
    '  x: (missing)',
    'Inputs of pay (key 7):',
    '  Some inputs are not shown.',
    'The inputs of further steps are not shown.',
  ]);
  expect(linesOf(result, false)).toEqual(['The variables had these values already.']);
});

it.each([
  [MAX_PREVIEWED_STEPS, false, false],
  [MAX_PREVIEWED_STEPS, true, true],
  [MAX_PREVIEWED_STEPS + 1, false, true],
])('says whether there is more than %i steps of one request (%#)', (count, hasMore, hasMoreSteps) => {
  const results = [
    NOTHING,
    { changes: [], steps: Array(count).fill(step()), hasMoreSteps: hasMore, kept: [], hasMoreKept: hasMore },
  ];
  const steps = Array(MAX_PREVIEWED_STEPS).fill(step());
  expect(reportOf(results, [], true).fields).toEqual({
    variables: [],
    kept: [],
    hasMoreKept: hasMore,
    steps,
    hasMoreSteps,
  });
});

it('says that more values are kept than it lists', () => {
  expect(formatKept([], true, true)).toEqual([containing('More may keep an old value')]);
});

it('shows equal steps once, and a masked change once', () => {
  const inputs = ['a', 'b'].map((path) => ({
    path,
    before: '"(hidden)"',
    after: '"(hidden)"',
    isChanged: true,
  }));
  expect(linesOf({ steps: [step({ inputs }), step({ inputs })] }).slice(1)).toEqual([
    'Inputs of pay (key 7 and 1 more):',
    '* a, b: the masked value changes',
  ]);
});

it('puts the gravest warning first, counts equal ones, and gives uncertain results one line', () => {
  const result = (name) => ({ kind: 'RESULT', name, elementId: name, count: 1, isUncertain: true });
  const rows = { problem: 'SAME_INPUTS', names: ['items[1]'], count: 1 };
  const kept = [result('a'), result('b'), { kind: 'LOOP', name: 'items', elementId: 'pay', count: 1, rows }];
  expect(reportOf(Array(2).fill({ changes: [], kept }), [], false).warnings).toEqual([
    "The failed item of 'pay' (2 instances) gets the same inputs again, because the correction changes only items[1], which the loop has finished.",
    "These results may depend on the old value, and are not computed again: 'a', 'b'.",
  ]);
});
