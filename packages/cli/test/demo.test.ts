// `grevy demo` against a mock that takes each order through the steps of the process.
import { GrevyClient, RestTransport } from '@grevy/client';
import { startServer } from '@grevy/server';
import timers from 'node:timers/promises';
import { beforeEach, expect, it, vi } from 'vitest';
import { demo } from '../src/commands/server/demo.js';
import { LiveShop } from '../src/demo/live-shop.js';
import { MAX_DEMO_ORDERS, MAX_STOP_MS } from '../src/limits.js';
import { mockTerminal, signals, stub } from './mock-process.js';
import { expectTranscript, record, recordFailure } from './transcript.js';

vi.mock('@grevy/client', () => ({ GrevyClient: vi.fn(), RestTransport: vi.fn(), inProcess: vi.fn() }));
vi.mock('node:child_process', () => ({ spawn: vi.fn() }));
vi.mock('@grevy/server', () => ({ startServer: vi.fn(), serverLog: () => ({ logger: vi.fn() }) }));

const HOUR_MS = 3_600_000;
const CLOSED = '> close client\n> stop server';
let orders, client, hours, pause, rest, workers;

mockTerminal();
beforeEach(() => {
  vi.useFakeTimers({ toFake: ['Date', 'setTimeout'] });
  [orders, hours, workers] = [{}, [], {}];
  const jobs = {};
  const step = (key, name, nextJob?) => {
    orders[key].steps.push(name);
    orders[key].hours.push(hours.at(-1));
    jobs[nextJob] = [{ key }];
  };
  client = {
    deployResource: () => record('> deploy at hour', hours.at(-1)),
    async createProcessInstance({ variables }) {
      orders[variables.orderId] = { ...variables, steps: [], hours: [] };
      step(variables.orderId, 'place', variables.total < 150 && 'send-invoice');
      return { processInstanceKey: variables.orderId };
    },
    activateJobs: ({ type }) => [{ jobs: jobs[type]?.splice(0) ?? [] }],
    completeJob: ({ jobKey }) => step(jobKey, 'complete'),
    failJob: ({ jobKey }) => step(jobKey, 'fail'),
    updateJobRetries: ({ jobKey }) => step(jobKey, 'retry'),
    setVariables: ({ elementInstanceKey }) => step(elementInstanceKey, 'correct'),
    resolveIncident: ({ incidentKey }) => step(`A-${incidentKey}`, 'resolve'),
    publishMessage: ({ correlationKey }) => step(correlationKey, 'pay', 'ship-parcel'),
    userTasks: {
      search: ({ filter }) => ({ items: [{ userTaskKey: filter.processInstanceKey }] }),
      claim: ({ userTaskKey }) => step(userTaskKey, 'claim'),
      complete: ({ userTaskKey, variables: { decision } }) =>
        step(userTaskKey, decision, decision === 'approved' && 'send-invoice'),
    },
    openWorker: ({ type, handler }) => (workers[type] = handler),
    close: () => record('> close client'),
  };
  rest = {
    send({ path, body = '{}' }) {
      const { timestamp = Date.now(), filter } = JSON.parse(body);
      if (path.startsWith('/clock')) hours.push((timestamp - Date.now()) / HOUR_MS);
      // The read model lags until the first pause.
      return { body: pause.mock.lastCall ? JSON.stringify({ incidentKey: filter?.jobKey.slice(2) }) : '' };
    },
    close: () => record('> close REST'),
  };
  GrevyClient.mockImplementation(function () {
    return client;
  });
  RestTransport.mockImplementation(function () {
    return rest;
  });
  startServer.mockResolvedValue({
    gatewayAddress: { port: 5 },
    restAddress: { port: 6 },
    stop: () => record('> stop server'),
  });
  pause = stub(timers, 'setTimeout', async (ms) => ms === 10_000 && signals.emit('SIGINT'));
});

it('runs on loopback until Ctrl-C, and then has a limited time to stop', async () => {
  await demo({});
  vi.advanceTimersByTime(MAX_STOP_MS);
  expectTranscript(`
    Starting a server…
    > deploy at hour -160
    > close REST
    The demo is running: http://127.0.0.1:6/operate/processes?process=order-fulfillment
    Things to try:
    1. … every 10 seconds.
    2. …
    http://…state:incident
    3. …
    http://127.0.0.1:6/tasklist
    Clients connect to 127.0.0.1:5.…
    ${CLOSED}
    exit 1`);
  expect(startServer.mock.lastCall).toMatchObject([
    { host: '127.0.0.1', rest: { port: 8090, mayUseOtherPort: true } },
  ]);
  expect(GrevyClient.mock.lastCall).toMatchObject([{ restAddress: 'http://127.0.0.1:6' }]);
  expect([Object.keys(workers), Object.keys(orders).at(-1)]).toEqual([
    ['send-invoice', 'ship-parcel'],
    'A-1141',
  ]);
});

it('has a past with every path, and leaves the newest reviews and incidents to the visitor', async () => {
  await demo({});
  const all = Object.values(orders);
  const pathsOf = (some) => new Set(some.map(({ steps }) => steps.join(' ').replace(' claim approved', '')));
  const usual = ['place complete', 'place complete pay complete'];
  expect(pathsOf(all.slice(0, 100))).toEqual(
    new Set([...usual, 'place claim rejected', 'place complete pay fail correct retry resolve complete']),
  );
  expect(pathsOf(all.slice(100))).toEqual(new Set([...usual, 'place', 'place complete pay fail']));
  for (const [name, count] of [
    ['product', 6],
    ['customerType', 2],
  ])
    expect(new Set(all.map((order) => order[name])).size).toBe(count);
  expect(all.filter(({ postcode }) => !/^\d{5}$/.test(postcode))).toHaveLength(Math.floor(all.length / 15));
  expect([hours, hours.at(-1)]).toEqual([hours.toSorted((a, b) => a - b), 0]);
});

it('lets people take between ten minutes and a day for their steps', async () => {
  await demo({});
  const waits = Object.values(orders).flatMap(({ steps, hours }) =>
    steps.flatMap((name, at) =>
      /^pay complete|(claim|pay|correct)$/.test(`${steps[at - 1]} ${name}`) ? hours[at] - hours[at - 1] : [],
    ),
  );
  expect([waits.length > 200, waits.filter((wait) => !(wait > 1 / 6 && wait < 24))]).toEqual([true, []]);
});

it.each([
  ['Ctrl-C', () => (client.deployResource = () => signals.emit('SIGINT')), ''],
  ['a failure', () => (rest.send = () => ({ error: new Error('No') })), 'exit 1 No'],
])('stops everything after %s during the past week', async (_name, interrupt, failure) => {
  interrupt();
  await demo({ json: true }).catch(recordFailure);
  expectTranscript(`> close REST\n${CLOSED}\n${failure}`);
  expect(orders).toEqual({});
});

it('insists on a named port', async () => {
  startServer.mockRejectedValue(new Error('EADDRINUSE'));
  await expect(demo({ restPort: '65535' })).rejects.toThrow('the demo finds free ports');
  expect(startServer.mock.lastCall[0].rest).toMatchObject({ port: 65_535, mayUseOtherPort: false });
  for (const port of ['65536', '-1']) await expect(demo({ port })).rejects.toThrow('--port needs a number');
});

it.each([
  ['send-invoice', { orderId: 'A' }, 'complete\npause 15000\npay A'],
  ['send-invoice', { orderId: 7 }, 'complete\npause 15000\npay 7'],
  ['send-invoice', {}, 'complete'],
  ['ship-parcel', { postcode: 12345 }, 'complete'],
  ['ship-parcel', { postcode: '123' }, 'fail 0 …but is "123"'],
  ['ship-parcel', { postcode: [12345] }, 'fail 0 …but is missing'],
])('the worker %s handles %j', async (type, variables, expected) => {
  pause.mockImplementation(async (ms) => record('pause', ms));
  client.publishMessage = ({ correlationKey }) => record('pay', correlationKey);
  new LiveShop(client, new AbortController().signal, recordFailure).openWorkers();
  const fail = ({ retries, errorMessage }) => record('fail', retries, errorMessage);
  await workers[type]({}, { variables, complete: () => record('complete'), fail });
  await vi.advanceTimersByTimeAsync(0);
  expectTranscript(expected);
});

it('goes on after failed orders, up to its limit', async () => {
  const errors = [];
  client.createProcessInstance = () => Promise.reject('Deleted');
  await new LiveShop(client, new AbortController().signal, (error) => errors.push(error)).placeOrders();
  expect(errors).toHaveLength(MAX_DEMO_ORDERS);
});
