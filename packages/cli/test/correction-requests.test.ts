// The requests that a correction sends, and how it copes with the gateways of older releases.
import { MAX_CORRECTED_INCIDENTS } from '@grevy/protocol';
import { expect, it, vi } from 'vitest';
import { Correction } from '../src/commands/incidents/correction.js';
import { RestFailure } from '../src/rest/rest-client.js';

const VARIABLES = { variables: '{"a":1}' };
const TWO = [
  { incidentKey: '1', processInstanceKey: '9' },
  { incidentKey: '2', processInstanceKey: '8', rootProcessInstanceKey: '9' },
];

/** The gateway rejects the first of these properties that a request has. */
const without =
  (...properties: string[]) =>
  (_path, body) => {
    const unknown = properties.find((name) => name in body);
    if (unknown !== undefined) throw new RestFailure(`Request property [${unknown}] is unknown`, 400);
  };

async function correctionWith(options, respond = without()) {
  const requests = [];
  async function sendText(_method, path, text) {
    requests.push([path.replace('/grevy/incidents/', ''), JSON.parse(text)]);
    return respond(path, JSON.parse(text));
  }
  const correction = await Correction.of(options, { sendText });
  async function apply(incidents = TWO.slice(0, 1)) {
    for (const incident of incidents) await correction.applyTo(incident, incidents);
    return requests;
  }
  return { correction, apply };
}

it.each([
  [{ variableScope: '' }, 'needs the ID or the key'],
  [{ variableScope: 'pay' }, 'needs --variables, --set or --unset'],
  [{ force: true }, '--force would do nothing'],
])('rejects the options %j', async (options, message) => {
  await expect(correctionWith(options)).rejects.toThrow(message);
});

it.each([
  [{ refresh: ['a'] }, { refresh: ['a'], reportResult: true }],
  [{ variables: '{"a":"(hidden)"}' }, { variables: { a: '(hidden)' }, refresh: [], reportResult: true }],
  [
    { ...VARIABLES, variableScope: 'pay' },
    { variables: { a: 1 }, scopeId: 'pay', reportResult: true },
  ],
  [
    { ...VARIABLES, variableScope: '7', dryRun: true },
    { localVariables: [{ scopeKey: '7', variables: { a: 1 } }] },
  ],
  [
    { ...VARIABLES, force: true, refreshCopies: true },
    { variables: { a: 1 }, force: true, refreshCopies: true, reportResult: true },
  ],
])('sends for %j only %j', async (options, body) => {
  const { apply } = await correctionWith(options);
  expect(await apply()).toEqual([[options.dryRun ? '1/correction/dry-run' : '1/correction', body]]);
});

it('sends as many incidents of a call hierarchy together as a request may have', async () => {
  const incidents = Array.from({ length: MAX_CORRECTED_INCIDENTS + 1 }, (_, key) => ({
    ...TWO[key % 2],
    incidentKey: String(key),
  }));
  const requests = await (await correctionWith(VARIABLES)).apply(incidents);
  expect(requests.map(([path, body]) => [path, body.otherIncidentKeys?.length])).toEqual([
    ['0/correction', MAX_CORRECTED_INCIDENTS - 1],
    [`${MAX_CORRECTED_INCIDENTS}/correction`, undefined],
  ]);
});

it('removes no item if the incidents of a case need two requests', async () => {
  const { correction } = await correctionWith({ unset: ['items[1]'] });
  await expect(correction.readTypesIn(Array(MAX_CORRECTED_INCIDENTS + 1).fill(TWO[0]))).rejects.toThrow(
    'Select fewer incidents',
  );
});

it('asks an older gateway for no report', async () => {
  const { apply } = await correctionWith(VARIABLES, without('reportResult'));
  expect((await apply(TWO)).map(([path, body]) => `${path} ${Object.keys(body)}`)).toEqual([
    '1/correction variables,otherIncidentKeys,reportResult',
    '1/correction variables,otherIncidentKeys',
  ]);
});

it('only asks for warnings without a correction, and does without them', async () => {
  const { apply, correction } = await correctionWith({}, without('otherIncidentKeys'));
  expect(await apply(TWO)).toEqual([['1/correction/dry-run', { otherIncidentKeys: ['2'] }]]);
  expect(correction.report()).toEqual({ warnings: [], lines: [], fields: {} });
});

it.each([
  [{ refresh: ['a'] }, 'refresh', 'needs a newer version'],
  [{ ...VARIABLES, force: true }, 'force', 'must run Grevy 1.6 for --force'],
])('names the release that %j needs', async (options, property, message) => {
  await expect((await correctionWith(options, without(property))).apply()).rejects.toThrow(message);
});

it('says that a gateway without the route has not checked a dry run', async () => {
  const { apply, correction } = await correctionWith({ ...VARIABLES, dryRun: true }, (path) => {
    throw new RestFailure(`No endpoint POST ${path}.`, 404);
  });
  await apply();
  expect(correction.report().lines).toEqual([expect.stringContaining('does not check a correction')]);
});

it.each([
  ['again after the server was busy', new RestFailure('Busy', 503), 2],
  ['once if it is rejected', new RestFailure('No.', 409), 1],
  ['once if its response is lost', new Error('Lost'), 1],
])('sends the correction of a group %s', async (_, error, count) => {
  const respond = vi.fn(() => Promise.reject(error));
  const { correction } = await correctionWith(VARIABLES, respond);
  for (const incident of TWO) await expect(correction.applyTo(incident, TWO)).rejects.toThrow(error.message);
  expect(respond).toHaveBeenCalledTimes(count);
});
