// What `grevy set-variables` sends, and how it adds up the results of many instances.
import { describe, expect, it } from 'vitest';
import { reportOf } from '../src/commands/variables/edit-report.js';
import { storedTypesAt } from '../src/commands/variables/stored-types.js';
import { INSTANCES_PER_VARIABLE_SEARCH, MAX_PREVIEWED_STEPS } from '../src/limits.js';
import { bodiesOf, containing, grevy, INSTANCE, pageOf } from './mock-api.js';

const EDITS = 'POST /grevy/element-instances/1/variable-edits';
const OLD_UPDATE = 'PUT /element-instances/1/variables';
const NOTHING = { changes: [], kept: [], hasMoreKept: false, skipped: [] };
const change = (fields = {}) => ({
  ...{ kind: 'REPLACED', name: 'a', elementId: 'order', count: 1, lostFields: [], hasMoreLostFields: false },
  ...fields,
});
const setVariables = (words: string, routes = {}) =>
  grevy(`set-variables ${words}`, {
    'POST /process-instances/search': pageOf([INSTANCE]),
    'POST /variables/search': pageOf([]),
    [EDITS]: { ...NOTHING, changes: [change()] },
    ...routes,
  });

it.each([
  ['--variables {"a":1}', { variables: { a: 1 } }],
  ['--variables {"a":1} --local --if-missing', { variables: { a: 1 }, local: true, ifMissing: true }],
  ['--unset a --refresh-copies --force', { variables: {}, edits: [{ path: 'a', unset: true }], force: true }],
  ['--variables {"a":1} --no-refresh-copies', { variables: { a: 1 }, refreshCopies: false }],
])('sends only what %s says', async (flags, body) => {
  expect(bodiesOf(await setVariables(`1 ${flags}`), EDITS)).toEqual([{ refreshCopies: true, ...body }]);
});

it.each([
  ['1', 'Name a variable'],
  ['1 --if-missing --unset a', 'cannot be combined'],
  ['1 --if-missing --set a=1 --expect a=2', 'cannot be combined'],
  ['process:order --variables {"a":1}', "Update 1 process instance with 'a'?"],
])('changes nothing with %s', async (words, text) => {
  const result = await setVariables(words);
  expect([result.exitCode, result.stderr, bodiesOf(result, EDITS)]).toEqual([2, containing(text), []]);
});

it('fails for a key that no running instance has', async () => {
  const { stderr } = await setVariables('2251799813685249 --unset a', {
    'POST /process-instances/search': pageOf([]),
  });
  expect(stderr).toContain('No running process instance has the key 2251799813685249.');
});

it('counts for --if-missing only the instances whose root scope lacks one of the variables', async () => {
  const inScope = (processInstanceKey: string, scopeKey = processInstanceKey) => ({
    processInstanceKey,
    scopeKey,
  });
  const stored = { a: [inScope('1'), inScope('2'), inScope('3')], b: [inScope('1'), inScope('2', '9')] };
  const { stderr } = await setVariables('process:order --if-missing --variables {"a":1,"b":2}', {
    'POST /process-instances/search': pageOf(
      ['1', '2', '3'].map((key) => ({ ...INSTANCE, processInstanceKey: key })),
    ),
    'POST /variables/search': ({ filter }) => pageOf(stored[filter.name.$eq]),
  });
  expect(stderr).toContain('Update 2 process instances');
});

it.each([
  [[change()], 1],
  [[], 0],
])(
  'counts an instance with a skipped variable only if another one has changed (%#)',
  async (changes, changed) => {
    const { stdout } = await setVariables('1 --if-missing --variables {"a":1,"b":2} --json', {
      [EDITS]: { ...NOTHING, changes, skipped: ['b'] },
    });
    expect(JSON.parse(stdout)).toMatchObject({ changed, skipped: [{ path: 'b', count: 1 }] });
  },
);

describe('the report', () => {
  const linesOf = (result: object, isDryRun = false) =>
    reportOf([{ ...NOTHING, ...result }], [], isDryRun).lines;
  const copy = (scopeKey: string, isRefreshable: boolean) => ({
    kind: 'COPY',
    name: 'to',
    elementId: 'pay',
    scopeKey,
    count: 1,
    isRefreshable,
  });
  const step = (inputs: object[], isIncomplete = false) => ({
    elementId: 'pay',
    elementInstanceKey: '2',
    inputs,
    isIncomplete,
  });

  it.each([
    [{ count: 2 }, false, 'Replaced a in 2 instances of order.'],
    [{ kind: 'REMOVED', path: 'a.b' }, true, 'Would remove a.b in order.'],
    [{ lostFields: ['x'] }, false, 'Replaced a in order. It has lost the field x.'],
    [
      { lostFields: ['x', 'y'], hasMoreLostFields: true },
      true,
      'Would replace a in order. It would lose the fields x, y and more.',
    ],
    [{ hasMoreLostFields: true }, false, 'Replaced a in order. It has lost fields.'],
  ])('describes a change with %j', (fields, isDryRun, line) => {
    expect(linesOf({ changes: [change(fields)] }, isDryRun)).toEqual([line]);
  });

  it('says that nothing had to change', () => {
    expect([...linesOf({}), ...linesOf({}, true)]).toEqual([
      'The variables had these values already.',
      'The variables have these values already.',
    ]);
  });

  it('adds up the instances', () => {
    const results = [
      { changes: [change()], kept: [copy('2', true)], hasMoreKept: true },
      { changes: [change()], kept: [copy('3', true), copy('4', false)] },
      { changes: [change()], kept: [] },
    ];

    const { warnings, fields } = reportOf(results, [], true);

    expect(fields).toEqual({
      variables: [change({ count: 3 })],
      kept: [{ ...copy('2', true), count: 2 }, copy('4', false)],
      hasMoreKept: true,
    });
    expect(warnings.slice(-2)).toEqual([
      containing('More may keep'),
      containing('Leave out --no-refresh-copies'),
    ]);
  });

  it('shows the inputs of the steps only in a dry run', () => {
    const same = { path: 'zip', before: '1', after: '1', isChanged: false };
    const added = { path: 'to', before: null, after: '2', isChanged: true };
    const result = { changes: [change()], steps: [step([same, added]), step([same]), step([], true)] };

    expect(linesOf(result, true).slice(1)).toEqual([
      ...['Inputs of pay (key 2):', '  zip: 1', '* to: (missing) -> 2'],
      ...['Inputs of pay (key 2), of which none changes:', '  zip: 1'],
      ...['Inputs of pay (key 2):', '  Some inputs are not shown.'],
    ]);
    expect(linesOf({ ...result, hasMoreSteps: true })).toHaveLength(1);
  });

  it.each([
    [MAX_PREVIEWED_STEPS, false, false],
    [MAX_PREVIEWED_STEPS, true, true],
    [MAX_PREVIEWED_STEPS + 1, false, true],
  ])('says whether there are more than %i steps (%#)', (count, hasMoreSteps, isSaid) => {
    const { lines, fields } = reportOf(
      [{ ...NOTHING, steps: Array(count).fill(step([])), hasMoreSteps }],
      [],
      true,
    );
    expect([fields.steps.length, fields.hasMoreSteps]).toEqual([MAX_PREVIEWED_STEPS, isSaid]);
    expect(lines.at(-1).includes('further steps')).toBe(isSaid);
  });
});

describe('the stored types of a path', () => {
  const typesAt = async (path: unknown[], send, keys = ['1']) => [
    ...(await storedTypesAt(path, keys, { send })),
  ];

  it.each([
    [['a'], ['"x"', '1', 'true', 'null', '[]', '{}'], ['string', 'number', 'boolean', 'list', 'object']],
    [['a', 2], ['[1,"x"]', '[1]', '{"1":true}'], ['string']],
    [['a', 'length'], ['{"length":true}', '[]', '"x"', '{}'], ['boolean']],
    [['a', 'b', 'c'], ['{"b":"(hidden)"}'], ['masked']],
  ])('are found at %j', async (path, values, types) => {
    expect(await typesAt(path, async () => pageOf(values.map((value) => ({ value }))))).toEqual(types);
  });

  it('are told by the beginning of a truncated value', async () => {
    const items = ['"ab', '[1,', '{"a', '12'].map((value) => ({ value, isTruncated: true }));
    expect(await typesAt(['a'], async () => pageOf(items))).toEqual(['string', 'list', 'object', 'number']);
  });

  it('come from every page and every instance', async () => {
    const keys = Array.from({ length: INSTANCES_PER_VARIABLE_SEARCH + 1 }, (_, key) => String(key));
    const send = async (_method, _path, { filter, page }) => {
      if (filter.processInstanceKey.$in.length === 1) return pageOf([{ value: 'true' }]);
      if (page.after === 'next') return pageOf([{ value: '"x"' }], { endCursor: 'last' });
      return pageOf(Array(page.limit).fill({ value: '1' }), { endCursor: 'next' });
    };
    expect(await typesAt(['a'], send, keys)).toEqual(['number', 'string', 'boolean']);
  });
});

describe('the selection', { tags: 'long' }, () => {
  it.each(['1 1', '1 process:order'])('"%s" is a search, which has to be confirmed', async (words) => {
    const result = await setVariables(`${words} --variables {"a":1}`);
    expect([result.exitCode, result.stderr, bodiesOf(result, EDITS)]).toEqual([
      2,
      containing('Confirm with --yes'),
      [],
    ]);
  });

  it('may be one element instance', async () => {
    const { lines } = await setVariables('1 --unset a --dry-run', {
      'GET /grevy/entities/1': { kind: 'element-instances' },
      'POST /element-instances/search': pageOf([
        { elementInstanceKey: '1', processInstanceKey: '9', elementId: 'pay' },
      ]),
      [`${EDITS}/dry-run`]: NOTHING,
    });
    expect(lines.slice(0, 3)).toEqual([
      'KEY|ELEMENT',
      '1|pay',
      "This would update 1 element instance with 'a'.",
    ]);
  });

  it('keeps an instance for --if-missing whose paths only the engine can judge', async () => {
    const result = await setVariables('process:order --yes --if-missing --set a.b=1', {
      'POST /variables/search?truncateValues=false': pageOf([]),
    });
    expect(bodiesOf(result, EDITS)).toEqual([
      { variables: {}, edits: [{ path: 'a.b', value: 1 }], ifMissing: true, refreshCopies: true },
    ]);
  });

  it('counts an instance as updated that had these values already', async () => {
    const { stdout } = await setVariables('process:order --yes --variables {"a":1} --json', {
      [EDITS]: NOTHING,
    });
    expect(JSON.parse(stdout)).toMatchObject({ selected: 1, changed: 1, failed: [] });
  });

  it('is not updated in the old way after a response that is not from Grevy', async () => {
    const result = await setVariables('process:order --yes --variables {"a":1}', {
      [EDITS]: { httpStatus: 404 },
    });
    expect([result.exitCode, result.stderr, bodiesOf(result, OLD_UPDATE)]).toEqual([
      1,
      containing('is not a Grevy server'),
      [],
    ]);
  });
});
