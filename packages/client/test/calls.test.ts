// What the client adds to a request, and what its hooks see, with a mock of the transport.
import { getEventListeners } from 'node:events';
import { afterEach, expect, it, vi } from 'vitest';
import { GatewayError } from '../src/gateway-error.js';
import { GrevyClient } from '../src/grevy-client.js';

afterEach(() => void vi.useRealTimers().restoreAllMocks());

const errorOf = (code: string) => new GatewayError('Call', code, 'No');

/** @param attempts the responses and the error of each attempt */
function clientOf(options = {}, attempts = []) {
  const sent = [];
  const stream = (_, request) =>
    async function* ({ timeoutMs, headers }) {
      for (const each of attempts[sent.push({ request, timeoutMs, ...Object.fromEntries(headers) }) - 1] ?? [
        {},
      ]) {
        if (each instanceof Error) throw each;
        yield each;
      }
    };
  const unary = (name, request) => async (attempt) => (await stream(name, request)(attempt).next()).value;
  const transport = { unary, stream, close: vi.fn() };
  return {
    sent,
    transport,
    client: new GrevyClient({ transport, tenantId: 'shop', retry: { backoff: () => 0 }, ...options }),
  };
}

const [GIVEN, TEXT] = [{ variables: { a: 1 } }, { variables: '{"a":1}' }];
const OF_TENANT = { ...TEXT, tenantId: 'shop' };

it.each([
  ['deployResource', { resources: [] }, { resources: [], tenantId: 'shop' }, 10_000],
  [
    'createProcessInstance',
    { ...GIVEN, tenantId: 't', version: 2 },
    { ...TEXT, tenantId: 't', version: 2 },
    10_000,
  ],
  [
    'createProcessInstanceWithResult',
    { ...GIVEN, requestTimeout: 5 },
    { request: { ...OF_TENANT, version: -1 }, requestTimeout: 5, fetchVariables: [] },
    10_005,
  ],
  ['publishMessage', GIVEN, { ...OF_TENANT, timeToLive: 3_600_000 }, 10_000],
  ['publishMessage', { ...GIVEN, timeToLive: 0 }, { ...OF_TENANT, timeToLive: 0 }, 10_000],
  ['broadcastSignal', GIVEN, OF_TENANT, 10_000],
  ['evaluateConditional', GIVEN, OF_TENANT, 10_000],
  ['evaluateDecision', GIVEN, OF_TENANT, 10_000],
  [
    'completeJob',
    { ...GIVEN, result: { denied: true, activateElements: [GIVEN] } },
    { ...TEXT, result: { denied: true, activateElements: [TEXT] } },
    10_000,
  ],
  ['completeJob', {}, { variables: '{}' }, 10_000],
  ['completeJob', { ...TEXT, result: {} }, { ...TEXT, result: { activateElements: [] } }, 10_000],
  ['cancelProcessInstance', { skipListeners: false }, {}, 10_000],
  ['activateJobs', {}, { tenantIds: ['shop'], requestTimeout: 10_000 }, 20_000],
  [
    'activateJobs',
    { requestTimeout: -1, tenantIds: ['t'] },
    { tenantIds: ['t'], requestTimeout: -1 },
    10_000,
  ],
  ['streamActivatedJobs', { type: 'a' }, { type: 'a', tenantIds: ['shop'] }, undefined],
])('completes the request of %s %j', async (method, given, request, timeoutMs) => {
  const { client, sent } = clientOf();
  for (const options of [{}, { timeoutMs: 1 }]) await (await client[method](given, options)).next?.();
  expect(sent).toEqual([
    { request, timeoutMs },
    { request, timeoutMs: 1 },
  ]);
});

it("uses the client's tenant where a request has an undefined one", async () => {
  const { client, sent } = clientOf();
  const calls = [
    'deployResource',
    'createProcessInstance',
    'publishMessage',
    'broadcastSignal',
    'evaluateConditional',
    'evaluateDecision',
  ];
  for (const method of calls) await client[method]({ tenantId: undefined });
  for (const method of ['activateJobs', 'streamActivatedJobs'])
    await client[method]({ tenantIds: undefined }).next();
  expect(sent.map(({ request }) => request.tenantId ?? request.tenantIds?.[0])).toEqual(
    Array(8).fill('shop'),
  );
});

it('has no result for a decision that has failed', async () => {
  const { client } = clientOf(
    {},
    ['', 'No rule'].map((failureMessage) => [{ failureMessage, decisionOutput: '1' }]),
  );
  const [good, bad] = [await client.evaluateDecision({}), await client.evaluateDecision({})];
  expect([good.result, good]).toEqual([1, { failureMessage: '', decisionOutput: '1' }]);
  expect(() => bad.result).toThrow('No rule');
});

it.each([
  [{}, 'OK'],
  [errorOf('NOT_FOUND'), 'NOT_FOUND'],
  [new Error('No'), 'UNKNOWN'],
])('traces and measures a retried call that ends with %s as %s', async (last, code) => {
  const metrics = { callRetried: vi.fn(), callEnded: vi.fn() };
  const tracing = { aroundCall: ({ headers }, run) => headers.set('TraceParent', 't') && run() };
  const { client, sent } = clientOf({ metrics, tracing }, [[errorOf('UNAVAILABLE')], [last]]);
  await client.topology().catch(String);
  expect(sent.map(({ traceparent }) => traceparent)).toEqual(['t', 't']);
  expect(metrics.callRetried.mock.calls).toEqual([
    [{ call: 'Topology', code: 'UNAVAILABLE', attempt: 1, delayMs: 0 }],
  ]);
  expect(metrics.callEnded.mock.calls).toEqual([
    [{ call: 'Topology', code, attempts: 2, durationMs: expect.any(Number) }],
  ]);
});

const [REFUSED, BUSY, DOWN] = ['UNAUTHENTICATED', 'RESOURCE_EXHAUSTED', 'UNAVAILABLE'].map(errorOf);
const BROKEN = Object.assign(new Error('No'), { code: 'UNAVAILABLE' });
it.each([
  ['once', [[REFUSED], [{ key: '1' }]], [{ key: '1' }]],
  ['not after an error of its own', [[BROKEN]], [BROKEN]],
  ['not if there are none', [[DOWN]], [DOWN]],
  ['not twice', [[REFUSED], [REFUSED]], [REFUSED]],
  ['not after a response', [[{ key: '1' }, REFUSED]], [{ key: '1' }, REFUSED]],
])('opens a stream with new credentials %s', async (_, attempts, expected) => {
  const [seen, onEnd] = [[], vi.fn()];
  const { client } = clientOf(
    {
      credentials: { async applyCredentials() {}, shouldRetry: (error) => error !== DOWN },
      tracing: { streamOpened: () => onEnd },
    },
    attempts,
  );
  try {
    for await (const job of client.streamActivatedJobs({})) seen.push(job);
  } catch (error) {
    seen.push(error);
  }
  expect([seen, onEnd.mock.calls]).toEqual([expected, [[expected.find((each) => each instanceof Error)]]]);
});

it('closes its transport, and refuses calls and workers afterwards', async () => {
  const { client, transport } = clientOf();
  await client.close();
  expect(transport.close).toHaveBeenCalledOnce();
  await expect(client.topology()).rejects.toMatchObject({ code: 'CANCELLED' });
  expect(() => client.openWorker({})).toThrow('it is closed');
});

const MESSAGE = { messageId: 'once', timeToLive: 400 };
it.each([
  ['CreateProcessInstance', {}, {}, [BUSY, BUSY], [0, 100, 200]],
  ['CreateProcessInstance', {}, {}, [DOWN], [0]],
  ['CreateProcessInstance', {}, { isRepeatable: true }, [DOWN], [0, 100]],
  ['Topology', {}, { retry: false }, [DOWN], [0]],
  ['Topology', {}, {}, [BROKEN], [0]],
  ['Topology', {}, {}, [REFUSED, REFUSED], [0, 0]],
  ['PublishMessage', MESSAGE, {}, [DOWN, BUSY], [0, 100]],
  ['PublishMessage', MESSAGE, {}, [BUSY, BUSY], [0, 100, 200]],
  ['PublishMessage', MESSAGE, { isRepeatable: true }, [DOWN, DOWN], [0, 100, 200]],
  ['PublishMessage', { ...MESSAGE, timeToLive: undefined }, {}, [DOWN], [0]],
])('sends %s %j with %j after %s at the times %j', async (name, request, options, errors, times) => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
  const credentials = {
    applyCredentials: async (headers) => headers.set('at', performance.now()),
    shouldRetry: (error) => [REFUSED, BROKEN].includes(error),
  };
  const { client, sent } = clientOf(
    { credentials, retry: { backoff: () => 100 } },
    errors.map((error) => [error]),
  );
  const { signal } = new AbortController();
  void client.call(name, request, { signal, ...options }).catch(String);
  await vi.advanceTimersByTimeAsync(1000);
  expect(sent).toEqual(times.map((at) => ({ request, timeoutMs: 10_000, at })));
  expect(getEventListeners(signal, 'abort')).toEqual([]);
});

it.each([
  ['its credentials', { credentials: { applyCredentials: () => new Promise(() => undefined) } }, 0],
  ['its next attempt', { retry: { backoff: () => 20_000 } }, 1],
])('ends a call that is aborted while it waits for %s', async (_, options, attempts) => {
  const [stop, callEnded] = [new AbortController(), vi.fn()];
  const { client, sent } = clientOf({ ...options, metrics: { callEnded } }, [[BUSY]]);
  setImmediate(() => stop.abort('Enough'));
  await expect(client.topology({ signal: stop.signal })).rejects.toBe('Enough');
  expect([sent.length, callEnded.mock.lastCall[0].code]).toEqual([attempts, 'CANCELLED']);
});

it.each([
  ['call', 'aroundCall', (client, options) => client.topology(options)],
  ['stream', 'streamOpened', (client, options) => client.activateJobs({}, options).next()],
])('gives each %s its own headers, and the reason of a signal that many share', async (_, hook, start) => {
  const [stop, sizes, warn] = [new AbortController(), [], vi.spyOn(process, 'emitWarning').mockReturnValue()];
  const trace = ({ headers }, run) => sizes.push(headers.set(`span-${sizes.length}`, '').size) && run?.();
  const { client } = clientOf({ tracing: { [hook]: trace } }, [
    [errorOf('CANCELLED')],
    [errorOf('CANCELLED')],
  ]);
  const calls = [1, 2].map(() => start(client, { signal: stop.signal }).catch(String));
  for (let count = 0; count < 11; count++) stop.signal.addEventListener('abort', () => undefined);
  stop.abort('Enough');
  expect([await Promise.all(calls), sizes, warn.mock.calls]).toEqual([['Enough', 'Enough'], [1, 1], []]);
});

it('gives its workers the defaults, sees their reports, and returns their unfinished jobs at its end', async () => {
  const warn = vi.spyOn(console, 'warn').mockReturnValue();
  const jobs = [{ key: '1' }, { key: '2' }];
  const workerDefaults = { name: 'till', maxJobsActive: 9 };
  const { client, sent } = clientOf({ tenantId: undefined, environment: {}, workerDefaults }, [[{ jobs }]]);
  const closed = new Promise((resolve) => {
    const handler = ({ key }) =>
      key === '1'
        ? client.completeJob({ jobKey: key })
        : new Promise(() => resolve(client.close({ deadlineMs: 0 })));
    client.openWorker({ type: 'pay', maxJobsActive: 2, handler });
  });
  expect([await closed, warn.mock.calls]).toEqual([[{ key: '2' }], []]);
  expect(sent.map(({ request }) => request)).toStrictEqual([
    { type: 'pay', worker: 'till', timeout: 300_000, maxJobsToActivate: 2, requestTimeout: 10_000 },
    { jobKey: '1', variables: '{}' },
  ]);
});

it.each([
  ['assignProcessInstanceBusinessId', 'AssignProcessInstanceBusinessId'],
  ['migrateProcessInstance', 'MigrateProcessInstance'],
  ['updateJobRetries', 'UpdateJobRetries'],
  ['resolveIncident', 'ResolveIncident'],
])('sends the request of %s as it is', async (method, name) => {
  const { client, sent, transport } = clientOf();
  const unary = vi.spyOn(transport, 'unary');
  await client[method]({ key: '7' }, { timeoutMs: 1 });
  expect([unary.mock.calls[0][0], sent]).toEqual([name, [{ request: { key: '7' }, timeoutMs: 1 }]]);
});
