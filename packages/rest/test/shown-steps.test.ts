// How the report on a failed step is taken apart into single values, of which none reveals a masked one (spec 13 §9.7).
import { MAX_PATH_STEPS } from '@grevy/protocol';
import { describe, expect, it } from 'vitest';
import { guessedVariables } from '../src/corrections/guessed-variables.js';
import { shownStep } from '../src/corrections/shown-steps.js';
import { MaskedValue } from '../src/corrections/shown-variables.js';
import { MAX_SHOWN_STEP_VALUES } from '../src/limits.js';

const [PROCESS_KEY, STEP_KEY] = [1, 2];
const HIDDEN = '"(hidden)"';
const CONNECTOR = { jobType: 'io.camunda:http-json:1' };

/** The fields `iban` and `card` are masked. */
function masked(value: unknown) {
  if (value === undefined) return new MaskedValue(null, null);
  const shown = JSON.stringify(value, (name, each) => (['iban', 'card'].includes(name) ? '(hidden)' : each));
  return new MaskedValue(JSON.stringify(value), shown);
}

const variable = (name: string, value: unknown, scopeKey = PROCESS_KEY) => ({
  ...{ name, scopeKey, elementId: 'p', before: masked(value), after: masked(value), reached: [] },
});
const edited = (before: unknown, after: unknown, reached = [[]]) => ({
  ...variable('v', before),
  after: masked(after),
  reached,
});
const whole = (variables: unknown[]) => variables.map((_, index) => ({ variable: index, path: [] }));

function show(variables: unknown[], parts: object, hidesEquality = false) {
  const step = {
    incidentKey: 3,
    elementId: 'pay',
    elementInstanceKey: STEP_KEY,
    jobType: 'pay',
    isIncomplete: false,
  };
  return shownStep({ ...step, inputs: [], fields: [], copies: [], ...parts }, variables, hidesEquality);
}

const pathsOf = (values: { path: string }[]) => values.map(({ path }) => path);

describe('the inputs', () => {
  const inputsOf = (one: object, path = [], hidesEquality = false) =>
    show([one], { inputs: [{ variable: 0, path }] }, hidesEquality).inputs.map(
      ({ path: at, before, after, isChanged }) =>
        isChanged ? `${at}: ${before} -> ${after}` : `${at}: ${before}`,
    );

  it.each([
    ['begin with those that change', { a: 1, b: [2] }, { a: 1, b: [3] }, ['v.b[1]: 2 -> 3', 'v.a: 1']],
    [
      'have a created or removed object as one value',
      { a: { x: 1 } },
      { b: { y: 2 } },
      ['v.a: {"x":1} -> null', 'v.b: null -> {"y":2}'],
    ],
    ['have a list that becomes an object as one value', [1], { a: 1 }, ['v: [1] -> {"a":1}']],
    ['have an empty object', {}, {}, ['v: {}']],
    ['have a new variable', undefined, { a: 1 }, ['v: null -> {"a":1}']],
    ['hide both values of a masked field', { iban: 'A' }, { iban: 'B' }, [`v.iban: ${HIDDEN} -> ${HIDDEN}`]],
    ['show that a masked field is removed', { iban: 'A' }, {}, [`v.iban: ${HIDDEN} -> null`]],
    [
      'hide what replaces a value with a masked part',
      { iban: 'A' },
      'A',
      [`v: {"iban":${HIDDEN}} -> ${HIDDEN}`],
    ],
  ])('%s', (_, before, after, lines) => {
    expect(inputsOf(edited(before, after))).toEqual(lines);
  });

  it.each([
    ['a missing field', ['a', 'y'], ['v.a.y: null']],
    ['a field of a missing object', ['b', 'y'], ['v.b: null']],
    ['a field of all items', ['list', 'x'], ['v.list[1].x: 1']],
    ['a field of a hidden object', ['card', 'no'], [`v.card.no: ${HIDDEN}`]],
    ['a missing field of a hidden object', ['card', 'cvc'], [`v.card: ${HIDDEN}`]],
  ])('follow a path to %s', (_, path, lines) => {
    expect(inputsOf(variable('v', { a: { x: 1 }, list: [{ x: 1 }], card: { no: 1 } }), path)).toEqual(lines);
  });

  it.each([
    [false, [['iban']], []],
    [true, [['iban']], ['v.iban']],
    [true, [[]], ['v.iban', 'v.card']],
    [true, [['card', 'no']], ['v.card']],
  ])('do not confirm the guess of a masked value (%s, %j)', (hidesEquality, reached, changed) => {
    const value = { iban: 'A', card: { no: 1 }, zip: 1 };
    const { inputs } = show([edited(value, value, reached)], { inputs: whole([0]) }, hidesEquality);
    expect(pathsOf(inputs.filter(({ isChanged }) => isChanged))).toEqual(changed);
  });
});

describe('the fields', () => {
  const ORDER = variable('v', { n: 1, lines: [{ sku: 'a', n: 1 }, { sku: 'b' }], card: { no: 1 } });
  const field = (path: unknown[], input = ['in'], namedSteps = path.length) => ({
    variable: 0,
    path,
    input,
    namedSteps,
  });

  it.each([
    ['end at the first missing part', [field(['payee', 'iban'])], ['v.payee']],
    ['end at a value without fields', [field(['n', 'x'])], ['v.n']],
    ['end at an object that is read as a list', [field([1])], ['v']],
    ['are those of every item', [field(['lines', 'n'])], ['v.lines[1].n', 'v.lines[2].n']],
    ['lead into a hidden object where the model names them', [field(['card', 'no'])], ['v.card.no']],
    ['reveal no name from the data of a hidden object', [field(['card', 'no'], ['in'], 1)], ['v.card']],
    [
      'leave out the rows of other loop items',
      [field(['lines', 2], []), field([], [])],
      ['v.lines[2].sku', 'v.n', 'v.card'],
    ],
    [
      'have all rows for a mapping of the list',
      [field(['lines', 2]), field(['lines'])],
      ['v.lines[2].sku', 'v.lines[1].sku', 'v.lines[1].n'],
    ],
  ])('%s', (_, fields, paths) => {
    expect(pathsOf(show([ORDER], { fields }).fields)).toEqual(paths);
  });

  it('do not reveal the number of items in a hidden list', () => {
    const cards = variable('v', { card: [{ no: 1 }, { no: 2 }] });
    expect(pathsOf(show([cards], { fields: [field(['card', 'no'])] }).fields)).toEqual(['v.card']);
  });

  it('have the type of the stored value, also if that is masked', () => {
    const values = variable('v', { a: 'x', b: true, c: null, d: [], e: {}, iban: -1 });
    const { fields } = show([values], { fields: [field([]), field(['z'])] });
    expect(fields.map(({ type, value, isMasked }) => [type, value, isMasked])).toEqual([
      ['STRING', '"x"', false],
      ['BOOLEAN', 'true', false],
      ['NULL', 'null', false],
      ['LIST', '[]', false],
      ['OBJECT', '{}', false],
      ['NUMBER', HIDDEN, true],
      ['MISSING', null, false],
    ]);
  });
});

describe('a connector', () => {
  const OWN = Object.entries({
    url: 'host/path',
    authentication: { user: 'ada' },
    body: { apiKey: 'k', link: 'https://example.org', key: '{{secrets.KEY}}', url: 'none', total: 1 },
  }).map(([name, value]) => variable(name, value, STEP_KEY));
  const VARIABLES = [...OWN, variable('outer', 1)];

  it('shows no credential, no address and no variable that it does not read', () => {
    const { inputs, copies } = show(VARIABLES, {
      ...CONNECTOR,
      inputs: whole(VARIABLES),
      copies: whole(OWN),
    });
    expect([pathsOf(inputs), pathsOf(copies)]).toEqual(Array(2).fill(['body.url', 'body.total']));
    expect(show(VARIABLES, { inputs: whole(VARIABLES) }).inputs).toHaveLength(8);
  });

  it('shows the fields of an input "url" that is no address', () => {
    const url = variable('url', { page: 2 }, STEP_KEY);
    expect(pathsOf(show([url], { ...CONNECTOR, copies: whole([0]) }).copies)).toEqual(['url.page']);
  });

  it('shows an address that changes, but no credential', () => {
    const changed = edited({ to: 'https://a', token: 'a' }, { to: 'https://b', token: 'b' });
    expect(pathsOf(show([changed], { ...CONNECTOR, inputs: whole([0]) }).inputs)).toEqual(['v.to']);
    expect(pathsOf(show([changed], { inputs: whole([0]) }).inputs)).toEqual(['v.to', 'v.token']);
  });

  it.each([
    [['body', 'total'], ['v']],
    [['headers', 'Authorization'], []],
    [[], []],
  ])('offers the source of the input %j only if that is no credential', (input, paths) => {
    const fields = [{ variable: 0, path: [], input, namedSteps: 0 }];
    expect(pathsOf(show([variable('v', 1)], { ...CONNECTOR, fields }).fields)).toEqual(paths);
  });
});

it.each([
  [STEP_KEY, 'pay', []],
  [STEP_KEY, '', ['error']],
  [PROCESS_KEY, 'pay', ['error']],
])(
  'leaves out the variable "error" only as the response to a failed job (%#)',
  (scopeKey, jobType, paths) => {
    expect(pathsOf(show([variable('error', 1, scopeKey)], { jobType, inputs: whole([0]) }).inputs)).toEqual(
      paths,
    );
  },
);

it.each([
  ['all values fit', variable('v', Array(MAX_SHOWN_STEP_VALUES).fill(0)), MAX_SHOWN_STEP_VALUES, false],
  ['there is one more', variable('v', Array(MAX_SHOWN_STEP_VALUES + 1).fill(0)), MAX_SHOWN_STEP_VALUES, true],
  ['the caller may not read a variable', undefined, 0, true],
])('says whether the step is incomplete if %s', (_, one, count, isIncomplete) => {
  const shown = show([one], { copies: whole([0]) });
  expect([shown.copies.length, shown.isIncomplete]).toEqual([count, isIncomplete]);
});

it('shows the rest of a deep value as one value, so that an edit can name each path', () => {
  const deep = variable('v', JSON.parse(`${'['.repeat(MAX_PATH_STEPS)}1${']'.repeat(MAX_PATH_STEPS)}`));
  const fields = [{ variable: 0, path: ['sku'], input: ['in'], namedSteps: 1 }];

  const step = show([deep], { inputs: whole([0]), copies: whole([0]), fields });

  const longest = `v${'[1]'.repeat(MAX_PATH_STEPS - 1)}`;
  expect([step.inputs, step.copies, step.fields].map(pathsOf)).toEqual(Array(3).fill([longest]));
});

describe('a request guesses a masked value', () => {
  const VARIABLES = [variable('v', { zip: 1, payees: [{ iban: 'A' }] }), undefined];
  const guessed = (edit: object, request = {}) => guessedVariables({ edits: [edit] }, VARIABLES, request);

  it.each([
    [{ variable: 0, path: ['payees', 1, 'iban'] }, ['v']],
    [{ variable: 0, path: ['zip'] }, []],
    [{ variable: 1, path: [] }, [undefined]],
    [undefined, [undefined]],
  ])('by an edit that reaches one, or whose variable is unknown (%j)', (part, names) => {
    expect(guessed({ edit: 0, part })).toEqual(names);
  });

  it.each([
    [['(hidden)'], []],
    [['A'], ['v']],
    [['(hidden)', 'A'], ['v']],
  ])('by a whole value, unless each one repeats the placeholder (%j)', (ibans, names) => {
    const [variables, ...locals] = ibans.map((iban) => JSON.stringify({ v: { zip: 2, payees: [{ iban }] } }));
    const request = { variables, localVariables: locals.map((each) => ({ variables: each })) };
    expect(guessed({ part: { variable: 0, path: [] } }, request)).toEqual(names);
  });

  it('by a whole value in which the name of a field is hidden', () => {
    const before = new MaskedValue('{"DE02":1}', '{"(hidden)":1}');
    const report = { edits: [{ part: { variable: 0, path: [] } }] };
    expect(guessedVariables(report, [{ name: 'v', before }], { variables: '{"v":{"DE02":1}}' })).toEqual([
      'v',
    ]);
  });
});
