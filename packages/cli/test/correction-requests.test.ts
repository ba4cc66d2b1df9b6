// The requests that a correction sends.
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
    return (await respond(path, JSON.parse(text))) ?? { changes: [], kept: [] };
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
  [
    { ...VARIABLES, variableScope: 'pay' },
    { variables: { a: 1 }, scopeId: 'pay', reportResult: true },
  ],
  [
    { ...VARIABLES, variableScope: '7', dryRun: true },
    { localVariables: [{ scopeKey: '7', variables: { a: 1 } }] },
  ],
  [
    { ...VARIABLES, force: true, refreshCopies: false },
    { variables: { a: 1 }, force: true, refreshCopies: false, reportResult: true },
  ],
])('sends for %j only %j', async (options, body) => {
  const { apply } = await correctionWith(options);
  expect(await apply()).toEqual([
    [options.dryRun ? '1/correction/dry-run' : '1/correction', { refreshCopies: true, ...body }],
  ]);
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

it('fails on a gateway that does not know a property, and sends nothing else', async () => {
  const respond = vi.fn(without('reportResult'));
  await expect((await correctionWith(VARIABLES, respond)).apply()).rejects.toThrow('is unknown');
  expect(respond).toHaveBeenCalledTimes(1);
});

it('only asks for warnings without a correction, and does without them', async () => {
  const { apply, correction } = await correctionWith({}, without('otherIncidentKeys'));
  expect(await apply(TWO)).toEqual([['1/correction/dry-run', { otherIncidentKeys: ['2'] }]]);
  expect(correction.report()).toEqual({ warnings: [], lines: [], fields: {} });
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
