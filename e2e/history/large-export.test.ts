// An export that needs several pages of every search, from several partitions, to a client that stops reading.
import { execFileSync } from 'node:child_process';
import { GrevyClient } from '@grevy/client';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { type RunningServer, startServer } from '@grevy/test-support/server/running-server';
import { EXPORTED_INSTANCES_PER_SEARCH, EXPORTED_ROWS_PER_SEARCH } from '../../packages/rest/src/limits.js';

const MODELS = modelToXml(`process quick
  only: startEvent
process loop
  start: startEvent
  item: task loop.inputCollection="=for i in 1..items return i" loop.sequential=true
  end: endEvent
  f1: start -> item
  f2: item -> end`);
const INSTANCES = EXPORTED_INSTANCES_PER_SEARCH + 100;
const ITEMS = EXPORTED_ROWS_PER_SEARCH + 100;
const AT_ONCE = 50;

let server: RunningServer;
/** The key of each instance of `quick`, by its variable `n`. */
const keys: string[] = [];
const loops: string[] = [];

const request = (content: string, body: object) =>
  fetch(`http://${server.restAddress}/v2/grevy/history/export/${content}`, {
    method: 'POST',
    body: JSON.stringify({ format: 'jsonl', ...body }),
  });

async function rows(content: string, body: object) {
  const lines = (await (await request(content, body)).text()).trimEnd().split('\n');
  return lines.map((line) => JSON.parse(line));
}

beforeAll(async () => {
  server = await startServer(['--ephemeral'], { ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT: '2' });
  expect(await (await deployed(server, MODELS)).text()).toContain('deploymentKey');
  const client = new GrevyClient({ address: server.address, environment: {} });
  const create = async (bpmnProcessId: string, variables: object) =>
    (await client.createProcessInstance({ bpmnProcessId, variables })).processInstanceKey;
  for (const items of [2, ITEMS, 2, 2])
    loops.push(await create('loop', { items, long: 'x'.repeat(1_000_000) }));
  for (let first = 0; first < INSTANCES; first += AT_ONCE) {
    const numbers = Array.from({ length: AT_ONCE }, (_, index) => first + index);
    keys.push(...(await Promise.all(numbers.map((n) => create('quick', { n })))));
  }
  await client.close();
  const body = { filter: { state: 'COMPLETED' }, page: { limit: 1 } };
  const completed = async () =>
    (await send(server, 'POST', '/process-instances/search', { body })).body.page.totalItems;
  await vi.waitFor(async () => expect(await completed()).toBe(INSTANCES + loops.length), { timeout: 90_000 });
});
afterAll(() => server.stop());

it.each([
  ['start', {}],
  ['end', { endDate: { $gt: '2000-01-01T00:00:00Z' } }],
])('has each instance once, with its own variable, in the order of the %s', async (order, filter) => {
  const found = await rows('instances', {
    filter: { processDefinitionId: 'quick', ...filter },
    variableNames: ['n'],
  });
  const dates = found.map((each) => each[`${order}Date`]);
  expect(dates).toEqual(dates.toSorted());
  found.sort((one, other) => one.variables.n - other.variables.n);
  expect(found.map(({ processInstanceKey }) => processInstanceKey)).toEqual(keys);
});

it('has the events of each case together and in their order', async () => {
  const events = await rows('event-log', { filter: { processDefinitionId: 'loop' } });
  const traceOf = (key: string) => ['start', ...Array(key === loops[1] ? ITEMS : 2).fill('item'), 'end'];
  expect(events.map((each) => `${each['case:concept:name']} ${each['concept:name']}`)).toEqual(
    loops.toSorted().flatMap((key) => traceOf(key).map((activity) => `${key} ${activity}`)),
  );
  expect(new Set(events.map(({ elementInstanceKey }) => elementInstanceKey)).size).toBe(events.length);
});

it('makes no more of 5 GB than the client reads, and breaks off when the server stops', async () => {
  const { body } = await request('event-log', {
    filter: { processDefinitionId: 'loop' },
    variableNames: ['long'],
  });
  const reader = body.getReader();
  await reader.read();
  expect(await rows('event-log', { filter: { processDefinitionId: 'quick' } })).toHaveLength(INSTANCES);
  const residentKib = Number(execFileSync('ps', ['-o', 'rss=', '-p', String(server.process.pid)]));
  expect(residentKib).toBeLessThan(1_000_000);

  expect(await server.stop()).toBe(0);
  reader.releaseLock();
  await expect(body.pipeTo(new WritableStream())).rejects.toThrow('terminated');
});
