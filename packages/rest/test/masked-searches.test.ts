// With masks, a search reads the masked values of about as many instances as it shows, and still spells out no value.
import { afterAll, afterEach, beforeAll, expect, it, vi } from 'vitest';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { startEmbeddedApi } from '@grevy/test-support/server/embedded-api';
import { until } from '@grevy/test-support/waiting/until';

const CASES = 60;
const IBAN = 'DE02120300000000202051';
const MODELS = modelToXml(`
process claim
  start: startEvent
  review: userTask native=true candidateGroups=adjusters candidateUsers=ada assignee="=signer"
  receipts: receiveTask message=receipts correlationKey="=iban"
  f1: start -> review
  f2: start -> receipts`);

let api;
let secretCase;
async function post(path, body) {
  const reply = await send(api, 'POST', path, { body });
  expect(reply.status, JSON.stringify(reply.body)).toBe(200);
  return reply.body;
}
const start = async (variables) =>
  (await post('/process-instances', { processDefinitionId: 'claim', variables })).processInstanceKey;
const search = (kind, filter) => post(`/${kind}/search`, { filter, page: { limit: 5 } });
const total = async (kind, filter) => (await search(kind, filter)).page.totalItems;

/** For how many instances the work reads masked values. */
async function masksReadBy(work) {
  const ask = vi.spyOn(api.readModel, 'ask');
  await work();
  const reads = ask.mock.calls.filter(([name]) => name === 'variable-values');
  return new Set(reads.flatMap(([, query]) => query.processInstanceKeys)).size;
}

beforeAll(async () => {
  api = await startEmbeddedApi({ maskedVariables: ['iban', 'signer'] });
  await deployed(api, MODELS);
  secretCase = await start({ iban: IBAN, signer: 'whistle-blower' });
  await Promise.all(
    Array.from({ length: CASES }, (_, index) => start({ iban: `FR${index}X`, signer: null })),
  );
  await until(async () => (await total('message-subscriptions', {})) === CASES + 1);
});
afterEach(() => vi.restoreAllMocks());
afterAll(() => api.stop());

it('reads the masks of the shown tasks of an inbox, and of one task for each count', async () => {
  const request = { view: 'groups', username: 'ada', groups: ['adjusters'], limit: 5 };

  const masks = await masksReadBy(async () => {
    expect(await post('/grevy/inbox/search', request)).toMatchObject({ total: { totalItems: CASES } });
  });

  expect(masks).toBeGreaterThanOrEqual(5);
  expect(masks).toBeLessThanOrEqual(10);
});

it.each([
  ['user-tasks', { candidateGroup: 'adjusters' }],
  ['user-tasks', { candidateUser: { $in: ['ada', 'sen'] } }],
  ['message-subscriptions', { messageName: 'receipts' }],
])('reads only the masks of the page for %s with the common value %j', async (kind, filter) => {
  expect(await masksReadBy(async () => expect(await total(kind, filter)).toBe(CASES + 1))).toBe(5);
});

it('checks a pattern only in the rows that the other conditions select', async () => {
  const filter = { processInstanceKey: secretCase, messageName: { $like: 'rec*' } };

  expect(await masksReadBy(async () => expect(await total('message-subscriptions', filter)).toBe(1))).toBe(1);
});

it('shows a person the task that a masked variable has assigned to them', async () => {
  const { items } = await post('/grevy/inbox/search', {
    view: 'mine',
    username: 'whistle-blower',
    groups: [],
  });

  expect(items).toMatchObject([{ task: { processInstanceKey: secretCase, assignee: '(hidden)' } }]);
});

it.each([
  ['user-tasks', { assignee: { $like: 'whi*' } }],
  ['message-subscriptions', { correlationKey: { $like: 'DE0*' } }],
  ['message-subscriptions', { correlationKey: { $like: '*X' } }],
  ['message-subscriptions', { correlationKey: IBAN }],
  ['message-subscriptions', { correlationKey: { $in: [IBAN, 'FR1X'] } }],
])('finds no %s by the hidden text %j', async (kind, filter) => {
  expect(await total(kind, filter)).toBe(0);
  expect(await total(kind, { ...filter, processInstanceKey: secretCase })).toBe(0);
});

it('does not reveal a hidden text by leaving its row out', async () => {
  expect(await total('message-subscriptions', { correlationKey: { $neq: IBAN } })).toBe(CASES + 1);
  const others = await total('user-tasks', { assignee: { $neq: 'somebody' } });
  expect(await total('user-tasks', { assignee: { $neq: 'whistle-blower' } })).toBe(others);
});
