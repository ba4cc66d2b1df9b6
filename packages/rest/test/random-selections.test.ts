// A selection means what its writer would expect, or is rejected. Values and terms are generated together with their meaning, so
// the expected instances follow without reading any text. GREVY_RANDOM_RUNS sets how many terms are tried in each time zone.
import { filterOf, INSTANCE_TERMS, SearchError } from '@grevy/api/search';
import * as fc from 'fast-check';
import { afterAll, afterEach, beforeAll, expect, it, vi } from 'vitest';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { type EmbeddedApi, startEmbeddedApi } from '@grevy/test-support/server/embedded-api';

const RUNS = Number(process.env['GREVY_RANDOM_RUNS'] ?? 60);

/** `text` is how a term spells it, and `json` how a variable has it. */
type Scalar = { readonly text: string; readonly json: string } & (
  | { readonly kind: 'number'; readonly number: number; readonly isString?: true }
  | { readonly kind: 'word' | 'literal' | 'day' | 'time' }
);

const number = (text: string): Scalar => ({ kind: 'number', text, json: text, number: Number(text) });
const string = (kind: 'word' | 'day' | 'time') => (text: string) => ({ kind, text, json: `"${text}"` });

const NUMBERS = ['0', '7', '7.0', '10', '-1.5', '-1.50', '-10', '0.25', '1e3', '1000', '-2.5E-7', '1e21'];
const WORDS = ['paid', 'open', 'vip', 'Köln', 'A-100', 'unknown', '🙂'];
/** Europe changes its clocks on 26 October 2031. */
const DAYS = ['2020-01-10', '2031-10-25', '2031-10-26', '2031-10-27', '2099-06-30'];
const TIMES = DAYS.slice(1, 4).flatMap((day) =>
  ['00:00', '02:30:00', '23:30:00.5'].flatMap((time) =>
    ['', 'Z', '+02:00', '-11:00'].map((offset) => `${day}T${time}${offset}`),
  ),
);

const scalar = fc.oneof(
  fc.constantFrom(...NUMBERS).map(number),
  fc.constantFrom(...WORDS).map(string('word')),
  fc.constantFrom(...DAYS).map(string('day')),
  fc.constantFrom(...TIMES).map(string('time')),
) as fc.Arbitrary<Scalar>;
const stored = fc.oneof(
  { weight: 6, arbitrary: scalar },
  fc.constantFrom<Scalar>(
    ...['true', 'null'].map((text) => ({ kind: 'literal', text, json: text }) as const),
    ...['7', '-1.5'].map((text) => ({ ...number(text), json: `"${text}"`, isString: true }) as const),
  ),
);

/** Each instance has `plain`, `list`, `nested.field` and `items[].field`. */
interface Values {
  readonly one: Scalar;
  readonly many: readonly Scalar[];
}

const PLACES: Readonly<Record<string, (values: Values) => readonly Scalar[]>> = {
  plain: ({ one }) => [one],
  'nested.field': ({ one }) => [one],
  'list[]': ({ many }) => many,
  'items.field': ({ many }) => many,
};

const CASES = await fc.sample(fc.record({ one: stored, many: fc.array(stored, { maxLength: 3 }) }), {
  numRuns: 80,
});

/** The moments that a date stands for, by the platform's own rules for the local time zone. */
function periodOf({ kind, text }: Scalar): readonly [number, number] {
  const start = new Date(kind === 'day' ? `${text}T00:00` : text).getTime();
  return [start, kind === 'day' ? new Date(`${text}T24:00`).getTime() : start + 1];
}

const isDate = ({ kind }: Scalar) => kind === 'day' || kind === 'time';
const hasOffset = ({ text }: Scalar) => /T.*[Z+-]/.test(text);

/** NaN for values of different kinds. */
function signOf(value: Scalar, operand: Scalar): number {
  if (value.kind === 'number' && operand.kind === 'number') return Math.sign(value.number - operand.number);
  if (value.kind === 'word' && operand.kind === 'word')
    return Number(value.text > operand.text) - Number(value.text < operand.text);
  if (!isDate(value) || !isDate(operand)) return NaN;
  const [[time], [start, end]] = [periodOf(value), periodOf(operand)];
  return time < start ? -1 : time < end ? 0 : 1;
}

/** A string of digits equals only its own spelling. */
function equals(value: Scalar, operand: Scalar): boolean {
  return 'isString' in value ? value.text === operand.text : signOf(value, operand) === 0;
}

const SIGNS: Readonly<Record<string, readonly number[]>> = {
  '<': [-1],
  '<=': [-1, 0],
  '>': [1],
  '>=': [0, 1],
};

function meets(items: readonly Scalar[], operator: string, operands: readonly Scalar[]): boolean {
  const has = items.some((item) => operands.some((operand) => equals(item, operand)));
  if (operator === '=' || operator === '!=') return has === (operator === '=');
  return items.some((item) => SIGNS[operator].includes(signOf(item, operands[0])));
}

let api: EmbeddedApi;
const keys: string[] = [];

const post = (path: string, body: unknown) => send(api, 'POST', path, { body });

async function found(filter: object): Promise<readonly number[]> {
  const { status, body } = await post('/process-instances/search', { filter, page: { limit: 1_000 } });
  expect(status, JSON.stringify(body)).toBe(200);
  const indexes = body.items.map(({ processInstanceKey }) => keys.indexOf(processInstanceKey));
  return indexes.filter((index) => index >= 0).sort((one, other) => one - other);
}

const expected = (matches: (values: Values) => boolean) =>
  CASES.flatMap((values, index) => (matches(values) ? [index] : []));

async function start(variables: string): Promise<string> {
  const request = `{"processDefinitionId":"order","variables":${variables}}`;
  return (await post('/process-instances', request)).body.processInstanceKey;
}

beforeAll(async () => {
  api = await startEmbeddedApi();
  const model = 'process order\n a: startEvent\n b: serviceTask type=b\n f: a -> b';
  await deployed(api, modelToXml(model), 'order.bpmn');
  for (const { one, many } of CASES) {
    const [list, items] = [many.map(({ json }) => json), many.map(({ json }) => `{"field":${json}}`)];
    keys.push(
      await start(
        `{"plain":${one.json},"nested":{"field":${one.json}},"list":[${list.join()}],"items":[${items.join()}]}`,
      ),
    );
  }
  await vi.waitFor(async () => expect(await found({})).toHaveLength(CASES.length), 10_000);
});
afterAll(() => api.stop());
afterEach(() => {
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
});

it.each(['UTC', 'Europe/Berlin', 'Pacific/Kiritimati'])(
  'terms find what they say in %s',
  { tags: 'long' },
  async (zone) => {
    vi.stubEnv('TZ', zone);
    expect(new Intl.DateTimeFormat().resolvedOptions().timeZone).toBe(zone);
    const terms = fc.record({
      place: fc.constantFrom(...Object.keys(PLACES)),
      operator: fc.constantFrom('=', '!=', ...Object.keys(SIGNS)),
      operands: fc.array(scalar, { minLength: 1, maxLength: 2 }),
    });
    const property = fc.property(terms, async ({ place, operator, operands: drawn }) => {
      const operands = operator in SIGNS ? drawn.slice(0, 1) : drawn;
      // In the hour that the clocks repeat, a time without an offset is neither before nor after one with an offset.
      fc.pre(!operands.some((each) => hasOffset(each) && /10-26T0[01]/.test(new Date(each.text).toJSON())));
      const term = `var.${place}${operator}${operands.map(({ text }) => text).join()}`;
      expect(await found(filterOf([term], INSTANCE_TERMS)), term).toEqual(
        expected((values) => meets(PLACES[place](values), operator, operands)),
      );
    });
    await fc.assert(property, { numRuns: RUNS });
  },
);

it.each(WORDS)('an operand means the string %s with and without its inner quotes', async (word) => {
  const [same, others] = [true, false].map((is) => expected(({ one }) => (one.text === word) === is));
  const byValue = (value: unknown) => found({ variables: [{ name: 'plain', value }] });
  for (const operand of [word, `"${word}"`]) {
    for (const value of [operand, { $in: [operand] }, { $like: operand }])
      expect(await byValue(value)).toEqual(same);
    for (const value of [{ $neq: operand }, { $notIn: [operand] }])
      expect(await byValue(value)).toEqual(others);
  }
  expect(await byValue({ $like: `${word}*` })).toEqual(same);
  const variables = await post('/variables/search', { filter: { name: 'plain', value: word } });
  expect(variables.body.items).toHaveLength(same.length);
});

it.each([
  ['v', '["vip","new"]', '!=vip', false],
  ['v', '["vip","new"]', '!="vip"', false],
  ['v', '["vip","new"]', '!=["vip"]', true],
  ['v', '{"a":1}', '!=null', true],
  ['v', '1', '!="1"', true],
  ['v', '"C:\\\\in"', '=C:\\*', true],
  ['v.a', '{"a":"open"}', '!="paid","open"', false],
  ['v.a', '{"a":{"b":1}}', '!=null', true],
  ['v.typo', '[{"a":1}]', '!=1', false],
  ['v.a', '{"a":"1.1"}', '=1.10', false],
  ['v.a', '{"a":0.12345678901234567890123}', '!=0.12345678901234567890123', false],
  ['v.a', '{"a":9007199254740993}', '=9007199254740992', false],
  ['v', '"31.12.2099"', '>2031-12-24', false],
  ['v', '""', '<2031-12-24', false],
  ['v', '"2099-06-30"', '<demain', false],
  ['v', '"2031-12-24"', '>2031-12', false],
  ['v', '"2031-12-24"', '<=2031-12', true],
  ['v', '"2031-12-24"', '<2031/12/25', true],
  ['v', '"2031/12/24"', '=2031-12-24', true],
  ['v', '"2031-12-24-001"', '>=2031-12-24', true],
  ['v', '"2031-12-24 09:00"', '>2031-12-24T08:00', true],
  ['v', '"2031-12-24T09:00:00@Europe/Berlin"', '=2031-12-24T08:00Z', true],
  ['v', '"2031-12-24T09:00:00+01:00[Europe/Berlin]"', '<2031-12-24T08:00:00.000001Z', true],
  ['v', '"2031-12-24T09:00:00Z"', '="2031-12-24"', false],
])('var.%s with the value %s meets %s: %s', async (name, json, comparison, isMet) => {
  const key = await start(`{"v":${json}}`);
  const count = async (...terms: string[]) =>
    (await post('/process-instances/search', { filter: filterOf([key, ...terms], INSTANCE_TERMS) })).body
      .items.length;
  await expect.poll(() => count()).toBe(1);
  expect(await count(`var.${name}${comparison}`)).toBe(Number(isMet));
});

it.each([
  ...['today', 'NOW()', 'now-7d', 'heute', '7d', '3 days ago', 'P7D', 'last week', '24.12.2031', '12/24/31'],
  ...[
    '2031-2-3',
    '2031-02-30',
    '2031-12-24T25:00',
    '2031-12-24T9:00',
    '2031-12-24 10:00 CET',
    'Dec 24, 2031',
  ],
  ...['24 Dec', '+5', '.5', '1,5', '1 000', '100€', '$100', '10k', '−5', 'null', 'undefined', '$LIMIT'],
])('the bound %s is rejected in a term and in a filter', async (bound) => {
  expect(() => filterOf([`var.due<${bound}`], INSTANCE_TERMS)).toThrow(SearchError);
  const filter = { values: [{ path: 'due', value: { $lt: bound } }] };
  expect(await post('/process-instances/cancellation', { filter })).toMatchObject({
    status: 400,
    body: { detail: expect.stringContaining('write') },
  });
});

it.each(['M', 'Nowak', 'May', 'A-100', '12C', '10:30', '1.2.3', '2031-Q1', '2031-W05', '2031-0012', '007'])(
  'the bound %s is compared as it is',
  (bound) => {
    expect(filterOf([`var.a<${bound}`], INSTANCE_TERMS)).toEqual({
      values: [{ path: 'a', value: { $lt: bound } }],
    });
  },
);

it.each(['“paid”', '"paid', '[paid,open]', '(paid)', 'paid|open', 'paid and var.a=1', '1,000', '.5'])(
  '!=%s would exclude nothing, and is rejected',
  (value) => {
    expect(() => filterOf([`var.status!=${value}`], INSTANCE_TERMS)).toThrow(SearchError);
  },
);

it.each([
  { variables: [{ name: 'plain', value: { $neq: '"paid' } }] },
  { values: [{ path: 'plain', timeZone: 'Europe/Atlantis', value: { $lt: '2031-12-24' } }] },
])('a cancellation rejects %j', async (filter) => {
  expect((await post('/process-instances/cancellation', { filter })).status).toBe(400);
});

it(
  'a cancellation spares the instances whose string lacks its inner quotes in $neq',
  { tags: 'long' },
  async () => {
    const filter = { variables: [{ name: 'plain', value: { $neq: 'paid' } }] };
    const paid = expected(({ one }) => one.text === 'paid');
    expect(paid).not.toEqual([]);
    await post('/process-instances/cancellation', { filter });
    await expect.poll(() => found({ state: 'ACTIVE' })).toEqual(paid);
  },
);
