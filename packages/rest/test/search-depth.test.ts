// `searchDepth` limits a search that no index serves to the newest rows, and the response says how far back it is complete.
import { afterAll, beforeAll, expect, it } from 'vitest';
import { discountDecision } from '@grevy/test-support/models/discount-decision';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { startEmbeddedApi } from '@grevy/test-support/server/embedded-api';

const ORDER = modelToXml(`process order
  start: startEvent
  check: userTask native=true assignee=ada
  f1: start -> check`);
const NUMBERS = [1, 2, 3, 4];

let api;
const post = async (path, body = {}) => (await send(api, 'POST', path, { body })).body;

/** Each order comes a day after the one before, with a tag, a completed task and an evaluation. Only the first is special. */
beforeAll(async () => {
  api = await startEmbeddedApi({ partitionCount: 2, isClockAdjustable: true });
  await deployed(api, ORDER);
  for (const id of ['rare', 'usual']) await deployed(api, discountDecision(id), `${id}.dmn`);
  const firstDay = Date.now();
  for (const number of NUMBERS) {
    await send(api, 'PUT', '/clock', { body: { timestamp: firstDay + number * 86_400_000 } });
    const { processInstanceKey } = await post('/process-instances', {
      processDefinitionId: 'order',
      tags: [`tag${number}`],
      variables: { orderId: `order${number}` },
    });
    const { items } = await post('/user-tasks/search', { filter: { processInstanceKey } });
    await post(`/user-tasks/${items[0].userTaskKey}/completion`);
    const decisionDefinitionId = number === 1 ? 'rare-tier' : 'usual-tier';
    await post('/decision-definitions/evaluation', { decisionDefinitionId, variables: { total: 1 } });
  }
});
afterAll(() => api.stop());

const INSTANCES = '/grevy/process-instances/search';

it.each([
  ['a rare decision', '/decision-instances/search', { decisionDefinitionId: 'rare-tier' }],
  ['a tag', INSTANCES, { tags: ['tag1'] }],
  ['a tag beside another condition', INSTANCES, { tags: ['tag1'], processDefinitionId: 'order' }],
  ['a value that is a tag', INSTANCES, { values: [{ value: 'tag1' }] }],
  ['such a value beside another condition', INSTANCES, { values: [{ value: 'tag1' }], state: 'COMPLETED' }],
])('finds %s only within the depth, and says so', async (_, path, filter) => {
  const all = await post(path, { filter });
  const [{ startDate, evaluationDate }] = all.items;
  expect(all).not.toHaveProperty('searchedSince');

  expect(await post(`${path}?searchDepth=4`, { filter })).toEqual(all);
  expect(await post(`${path}?searchDepth=3`, { filter })).toMatchObject({
    items: [],
    page: { totalItems: 0, hasMoreTotalItems: true },
    searchedSince: startDate ?? evaluationDate,
  });
});

it('finds a variable of an old instance at any depth', async () => {
  const found = await post(`${INSTANCES}?searchDepth=1`, { filter: { values: [{ value: 'order1' }] } });
  expect(found.items).toMatchObject([{ tags: ['tag1'] }]);
});

it('leaves a search of instances without tags complete', async () => {
  const found = await post(`${INSTANCES}?searchDepth=1`, { filter: { processDefinitionId: 'order' } });
  expect([found.items.length, found.searchedSince]).toEqual([NUMBERS.length, undefined]);
});

it('gives every entry of the audit log after the time that it names', async () => {
  const { items } = await post('/audit-logs/search');
  const recent = await post('/audit-logs/search?searchDepth=7');
  expect(recent.items).toEqual(items.filter(({ timestamp }) => timestamp > recent.searchedSince));
  expect(recent.items.length).toBeGreaterThan(0);
  expect(recent.items.length).toBeLessThanOrEqual(7);
});

it('searches the tasks that a clerk has completed last', async () => {
  const search = (text, depth) =>
    post(`/grevy/inbox/search?searchDepth=${depth}`, { username: 'ada', view: 'done', search: text });
  expect(await search('order2', 3)).toMatchObject({ items: [{}], isSearchComplete: false });
  expect(await search('order1', 3)).toMatchObject({ items: [], isSearchComplete: false });
  expect(await search('order1', 4)).toMatchObject({ items: [{}], isSearchComplete: true });
});

it.each(['/decision-instances/search', '/audit-logs/search', INSTANCES])(
  'rejects a depth of 0 at %s',
  async (path) => {
    expect(await post(`${path}?searchDepth=0`)).toMatchObject({
      status: 400,
      detail: 'searchDepth must be at least 1, but is 0.',
    });
  },
);
