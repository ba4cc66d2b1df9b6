// A worker's polls, reports, leases and end, with a mock of the gateway and in virtual time (spec 02 §3.3).
import { EventEmitter, getEventListeners, on } from 'node:events';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { GatewayError } from '../src/gateway-error.js';
import { TokenError } from '../src/oauth/token-error.js';
import { JobWorker } from '../src/worker/job-worker.js';
import { isRejectedReport } from '../src/worker/rejected-report.js';
import { traceContextOf } from '../src/worker/trace-context.js';
import { noteIfReport } from '../src/worker/unreported-jobs.js';

beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] }));
afterEach(() => void vi.useRealTimers().restoreAllMocks());

const advance = (ms: number) => vi.advanceTimersByTimeAsync(ms);
const taking = (ms: number) => () => new Promise((resolve) => setTimeout(resolve, ms));
const errorOf = (code: string, description = 'No') => new GatewayError('Call', code, description);
const jobsOf = (count: number, fields = {}) =>
  Array.from({ length: count }, (_, at) => ({
    key: String(at + 1),
    type: 'pay',
    retries: 3,
    deadline: '1000',
    variables: '{"n":1}',
    ...fields,
  }));
const schemaOf = (validate) => ({ '~standard': { validate } });

/**
 * @param polls the responses of each poll, or its error; later polls find nothing
 * @param rejections by call, the codes with which its first attempts fail
 */
function working(options, { polls = [[jobsOf(1)]], rejections = {}, tracing = {} } = {}) {
  const seen = { steps: [], requests: [], callOptions: [], polls: [], errors: [], outcomes: [], streams: [] };
  const stream = new EventEmitter();
  const call = (name) => async (request, callOptions) => {
    seen.callOptions.push(callOptions);
    const code = rejections[name]?.[seen.steps.filter((step) => step.startsWith(name)).length];
    seen.steps.push(`${name} ${request.jobKey} at ${performance.now()}`);
    seen.requests.push(request);
    if (code) throw code instanceof Error ? code : errorOf(code);
  };
  const gateway = {
    jsonMapper: JSON,
    tracing,
    completeJob: call('complete'),
    failJob: call('fail'),
    throwError: call('throw'),
    updateJobTimeout: call('renew'),
    async *activateJobs({ maxJobsToActivate }) {
      const responses = polls[seen.polls.push(`${maxJobsToActivate} at ${performance.now()}`) - 1] ?? [];
      if (responses instanceof Error) throw responses;
      for await (const jobs of responses) yield { jobs };
    },
    async *streamActivatedJobs(request, { signal, readAhead, timeoutMs }) {
      seen.streams.push({ openedAt: performance.now(), readAhead, request, timeoutMs });
      for await (const [job] of on(stream, 'job', { signal })) yield job;
    },
  };
  const metrics = {
    jobsHandled: vi.fn((_, outcome) => seen.outcomes.push(outcome)),
    jobsActivated: vi.fn(),
    jobsActive: vi.fn(),
    leaseRenewed: vi.fn(),
    streamOpened: vi.fn(),
  };
  const worker = new JobWorker(gateway, {
    type: 'pay',
    timeoutMs: 1000,
    autoComplete: true,
    handler() {},
    pollIntervalMs: 10_000,
    backoff: (ms) => ms + 100,
    metrics,
    onError: (error) => seen.errors.push(error.code ?? error.message),
    ...options,
  });
  return { worker, stream, metrics, ...seen };
}

describe('the end of a job', () => {
  const doubling = schemaOf(({ n = 0 }) => ({ value: { n: n * 2 } }));
  const refusing = schemaOf(() => ({ issues: [{ message: 'Too small' }] }));
  const by = (method, ...args) => ({ handler: (_, { [method]: report }) => report(...args) });
  const variables = { a: 1 };

  it.each([
    ['a returned object', { handler: () => variables }, 'completed', { variables }],
    ['a returned text', { handler: () => '{}' }, 'completed', { variables: '{}' }],
    ['a returned number', { handler: () => 1 }, 'completed', {}],
    ['a returned null', { handler: () => null }, 'completed', {}],
    [
      'both schemas',
      { input: doubling, output: doubling, handler: (_, context) => JSON.stringify(context.variables) },
      'completed',
      { variables: { n: 4 } },
    ],
    [
      'a schema of the output',
      { output: doubling, handler: () => ({ n: 3 }) },
      'completed',
      { variables: { n: 6 } },
    ],
    ['a bare failure', by('fail', {}), 'failed', { errorMessage: '', retries: 2 }],
    ['a schema without output', { output: doubling }, 'completed', { variables: { n: 0 } }],
    [
      'converted variables',
      { handler: (_, { variablesAs }) => variablesAs(({ n }) => ({ a: n })) },
      'completed',
      { variables },
    ],
    [
      'invalid input',
      { input: refusing },
      'failed',
      { retries: 0, errorMessage: expect.stringMatching(/^The input.*Too small/) },
    ],
    [
      'invalid output',
      { output: refusing },
      'failed',
      { retries: 0, errorMessage: expect.stringMatching(/^The output.*Too small/) },
    ],
    [
      'a decision',
      by('complete', undefined, { businessId: 'b', isCancelRemainingInstances: true }),
      'completed',
      { businessId: 'b', result: { type: 'adHocSubProcess', isCancelRemainingInstances: true } },
    ],
    [
      'a failure',
      by('fail', { errorMessage: 'x'.repeat(20_001), retries: 7, retryBackOffMs: 5, variables }),
      'failed',
      { errorMessage: 'x'.repeat(20_000), retries: 7, retryBackOff: 5, variables },
    ],
    [
      'a BPMN error',
      by('throwError', { errorCode: 'E', variables }),
      'errorThrown',
      { errorCode: 'E', errorMessage: '', variables },
    ],
  ])('is reported with its lease token for %s', async (_, options, outcome, request) => {
    const { requests, outcomes } = working(options, { polls: [[jobsOf(1, { jobLeaseToken: 't' })]] });
    await advance(0);
    expect([outcomes, requests]).toStrictEqual([
      [outcome],
      [{ jobKey: '1', jobLeaseToken: 't', ...request }],
    ]);
  });

  it('has the corrections of a task listener', async () => {
    const result = {
      denied: false,
      corrections: { priority: 0, candidateUsers: [], candidateGroups: ['sales'] },
    };
    const { requests } = working(by('complete', undefined, result), {
      polls: [[jobsOf(1, { userTask: {}, customHeaders: '{}' })]],
    });
    await advance(0);
    expect(requests).toEqual([
      {
        jobKey: '1',
        result: {
          type: 'userTask',
          denied: false,
          corrections: {
            priority: 0,
            candidateUsers: { values: [] },
            candidateGroups: { values: ['sales'] },
          },
        },
      },
    ]);
  });

  it('may be a denial by a task listener, which sees the actor and the trace', async () => {
    const customHeaders = '{"io.grevy:actor":"ana","traceparent":"t"}';
    const handler = (job, { complete }) =>
      complete({ ...job.userTask, ...traceContextOf(job) }, { denied: true });
    const { requests } = working(
      { handler },
      { polls: [[jobsOf(1, { userTask: { action: 'go' }, customHeaders })]] },
    );
    await advance(0);
    expect(requests).toStrictEqual([
      {
        jobKey: '1',
        variables: { action: 'go', actor: 'ana', traceparent: 't' },
        result: { type: 'userTask', denied: true, corrections: {} },
      },
    ]);
  });

  it('is reported once, even while the first report is under way', async () => {
    const { steps } = working({ handler: (_, { throwError }) => void throwError({}) });
    const twice = working({ handler: (_, { complete }) => Promise.all([complete(), complete()]) });
    await advance(0);
    expect([steps, twice.steps]).toEqual([['throw 1 at 0'], ['complete 1 at 0']]);
  });

  it('costs one retry if a failure with invalid numbers is rejected', async () => {
    const { requests } = working(by('fail', { retries: 0.5, retryBackOffMs: 0.5 }), {
      rejections: { fail: ['INVALID_ARGUMENT'] },
    });
    await advance(0);
    expect(requests[1]).toEqual({
      jobKey: '1',
      retries: 2,
      errorMessage: expect.stringContaining('was rejected'),
    });
  });

  const INVALID = 'INVALID_ARGUMENT';
  it.each([
    ['the handler throws', () => Promise.reject(new Error('Oh')), {}, ['fail'], 'failed', ['Oh']],
    [
      'it is reported twice',
      (_, { complete }) => complete().then(complete),
      {},
      ['complete'],
      'completed',
      ['Job 1 cannot be completed: it is completed already'],
    ],
    ['the gateway is down', () => ({}), { complete: ['UNAVAILABLE'] }, ['complete'], 'lost', ['UNAVAILABLE']],
    [
      'the result is rejected',
      () => ({}),
      { complete: [INVALID] },
      ['complete', 'fail'],
      'failed',
      [INVALID],
    ],
    [
      'the handler ignores that',
      (_, { complete }) => complete().catch(String),
      { complete: [INVALID] },
      ['complete', 'fail'],
      'failed',
      [],
    ],
    [
      'the handler corrects it',
      (_, { complete }) => complete().catch(() => complete()),
      { complete: [INVALID] },
      ['complete', 'complete'],
      'completed',
      [],
    ],
    [
      'the job has gone by then',
      () => ({}),
      { complete: [INVALID], fail: ['NOT_FOUND'] },
      ['complete', 'fail'],
      'lost',
      [INVALID],
    ],
    [
      'the failure is rejected too',
      () => ({}),
      { complete: [INVALID], fail: [INVALID] },
      ['complete', 'fail'],
      'lost',
      [INVALID, INVALID],
    ],
  ])('when %s', async (_, handler, rejections, calls, outcome, errors) => {
    const seen = working({ handler }, { rejections });
    await advance(0);
    expect(seen).toMatchObject({ steps: calls.map((name) => `${name} 1 at 0`), outcomes: [outcome], errors });
  });

  it('is no failure if no access token can be fetched for its report', async () => {
    const seen = working({}, { rejections: { complete: [new TokenError('No access token')] } });
    await advance(0);
    expect(seen).toMatchObject({
      steps: ['complete 1 at 0'],
      outcomes: ['lost'],
      errors: ['No access token'],
    });
  });

  it('is a failure if its report is rejected after the handler has returned', async () => {
    const handler = (_, { complete }) => void taking(5)().then(complete).catch(String);
    const { requests } = working(
      { handler, autoComplete: false, warnIfUnreported: false },
      { rejections: { complete: [INVALID] } },
    );
    await advance(5);
    expect(requests[1]).toEqual({
      jobKey: '1',
      retries: 2,
      errorMessage: 'The result of the job handler was rejected: Call failed with INVALID_ARGUMENT: No',
    });
  });

  it.each([
    [{}, 'UpdateJobTimeout', 1],
    [{}, 'FailJob', 0],
    [{ warnIfUnreported: false }, 'UpdateJobTimeout', 0],
  ])('is missed with %j and a client that calls %s in %i warnings', async (options, call, count) => {
    const warn = vi.spyOn(console, 'warn').mockReturnValue();
    working(
      { autoComplete: undefined, handler: ({ key }) => noteIfReport(call, { jobKey: key }), ...options },
      { polls: [[jobsOf(2)]] },
    );
    await advance(0);
    expect(warn.mock.calls).toEqual(
      Array(count).fill([expect.stringMatching(/'pay'.* job 1,.* 1000 ms.*warnIfUnreported/)]),
    );
  });

  it.each([
    ['ALREADY_EXISTS', 'No', 'BPMN_ELEMENT', true],
    ['RESOURCE_EXHAUSTED', 'Busy', 'BPMN_ELEMENT', false],
    ['FAILED_PRECONDITION', 'It has a business ID', 'BPMN_ELEMENT', true],
    ['FAILED_PRECONDITION', 'It is in state FAILED', 'BPMN_ELEMENT', false],
    ['NOT_FOUND', 'no such element', 'AD_HOC_SUB_PROCESS', true],
    ['NOT_FOUND', 'no such element', 'BPMN_ELEMENT', false],
    ['NOT_FOUND', 'no such job', 'AD_HOC_SUB_PROCESS', false],
    ['INTERNAL', 'rejected with code X', 'BPMN_ELEMENT', true],
    ['UNKNOWN', 'Reset', 'BPMN_ELEMENT', false],
  ])('with %s "%s" at a %s is the fault of its content: %s', (code, description, kind, expected) => {
    expect(isRejectedReport(errorOf(code, description), { kind })).toBe(expected);
  });
});

describe('a lease', () => {
  it('that is lost while the job waits starts no handler', async () => {
    const handler = vi.fn(taking(550));
    working(
      { concurrency: 1, renewLeaseForMs: 500, handler },
      { polls: [[jobsOf(2)]], rejections: { renew: [undefined, 'NOT_FOUND'] } },
    );
    await advance(2000);
    expect(handler).toHaveBeenCalledOnce();
  });

  it('bounds the attempts of renewals and reports', async () => {
    const { callOptions } = working({ renewLeaseForMs: 500, handler: taking(600) });
    await advance(600);
    expect(callOptions).toMatchObject([
      { timeoutMs: 500, retry: false },
      { retry: { maxAttempts: Infinity, maxTotalMs: 1000, backoff: expect.any(Function) } },
    ]);
  });

  it.each([
    ['throws', (signal) => signal.throwIfAborted()],
    ['returns', String],
  ])('that is lost causes no report and no warning when the handler %s', async (_, end) => {
    const warn = vi.spyOn(console, 'warn').mockReturnValue();
    const handler = (_job, { signal }) => taking(600)().then(() => end(signal));
    const { steps } = working(
      { renewLeaseForMs: 500, autoComplete: false, handler },
      { rejections: { renew: ['NOT_FOUND'] } },
    );
    await advance(600);
    expect([steps, warn.mock.calls]).toEqual([['renew 1 at 500'], []]);
  });

  it.each([
    [1000, [], ['renew 1 at 500', 'renew 1 at 1000', 'complete 1 at 1700'], 2],
    [
      9000,
      ['UNAVAILABLE'],
      ['renew 1 at 500', 'renew 1 at 1000', 'renew 1 at 1500', 'complete 1 at 1700'],
      2,
    ],
    [9000, ['UNIMPLEMENTED'], ['renew 1 at 500', 'complete 1 at 1700'], 0],
    [9000, ['NOT_FOUND'], ['renew 1 at 500'], 0],
    [9000, ['FAILED_PRECONDITION'], ['renew 1 at 500'], 0],
  ])('is renewed for %i ms with the rejections %j', async (renewLeaseForMs, renew, steps, renewals) => {
    const seen = working({ renewLeaseForMs, handler: taking(1700) }, { rejections: { renew } });
    await advance(3000);
    expect(seen).toMatchObject({ steps, errors: renew });
    expect(seen.metrics.leaseRenewed).toHaveBeenCalledTimes(renewals);
  });

  it.each([
    [100, [], {}, ['complete 2 at 200']],
    [101, [], {}, ['renew 2 at 101', 'complete 2 at 202']],
    [200, ['UNIMPLEMENTED'], {}, ['renew 2 at 200', 'complete 2 at 400']],
    [200, ['NOT_FOUND'], {}, ['renew 2 at 200']],
    [950, [], {}, []],
    [400, [], { renewLeaseForMs: 9000 }, ['renew 2 at 400', 'renew 2 at 500', 'complete 2 at 800']],
    [550, ['UNAVAILABLE', 'NOT_FOUND'], { renewLeaseForMs: 500 }, ['renew 2 at 500']],
    [
      450,
      [],
      { renewLeaseForMs: 9000, handler: ({ key }) => taking(key * 450)() },
      ['renew 2 at 450', 'renew 2 at 500', 'renew 2 at 1000', 'complete 2 at 1350'],
    ],
    [550, [], { renewLeaseForMs: 500 }, ['renew 2 at 500', 'complete 2 at 1100']],
  ])(
    'of a job that waits %i ms for its handler, with the rejections %j and %j',
    async (ms, renew, options, expected) => {
      const { steps } = working(
        { concurrency: 1, handler: taking(ms), ...options },
        { polls: [[jobsOf(2)]], rejections: { renew } },
      );
      await advance(3000);
      expect(steps.filter((step) => step.includes(' 2 '))).toEqual(expected);
    },
  );
});

describe('polling', () => {
  it('backs off after failures, and reports all but back-pressure', async () => {
    const { polls, errors } = working(
      { pollIntervalMs: 100 },
      { polls: [errorOf('RESOURCE_EXHAUSTED'), errorOf('UNAVAILABLE')] },
    );
    await advance(600);
    expect([polls, errors]).toEqual([['32 at 0', '32 at 200', '32 at 500', '32 at 600'], ['UNAVAILABLE']]);
  });

  it.each([
    [0.5, '2 at 20'],
    [1, '1 at 10'],
    [0, '4 at 40'],
  ])('with the threshold %f asks for %s', async (pollThreshold, poll) => {
    const { polls } = working(
      { maxJobsActive: 4, concurrency: 1, pollThreshold, handler: taking(10) },
      { polls: [[jobsOf(4)]] },
    );
    await advance(50);
    expect(polls).toEqual(['4 at 0', poll]);
  });

  it('backs off by the factor 1.6 by default', async () => {
    vi.spyOn(Math, 'random').mockReturnValue(0.5);
    const { polls } = working(
      { pollIntervalMs: 100, backoff: undefined },
      { polls: [errorOf('UNAVAILABLE')] },
    );
    await advance(200);
    expect(polls).toEqual(['32 at 0', '32 at 160']);
  });

  it('uses extra capacity at once', async () => {
    const { worker, polls, outcomes } = working(
      { maxJobsActive: 1, handler: taking(10) },
      { polls: [[jobsOf(1)], [jobsOf(2)]] },
    );
    await advance(1);
    worker.setExtraCapacity(2);
    await advance(10);
    expect([polls[1], outcomes.length]).toEqual(['2 at 1', 3]);
    worker.setExtraCapacity(0);
    for (const jobs of [-1, 0.5]) expect(() => worker.setExtraCapacity(jobs)).toThrow(RangeError);
  });

  it('keeps its capacity after a gateway has sent too many jobs in several responses', async () => {
    const { polls } = working({ maxJobsActive: 1, handler: taking(10) }, { polls: [[jobsOf(2), jobsOf(1)]] });
    await advance(50);
    expect(polls).toEqual(['1 at 0', '1 at 30']);
  });
});

describe('a stream', () => {
  it.each([
    [undefined, 28_800_000],
    [5, 5],
  ])('with the lifetime %s is opened for %i ms', (streamLifetimeMs, ms) => {
    const [{ request, timeoutMs }] = working({ stream: true, streamLifetimeMs }, { polls: [] }).streams;
    expect([request, timeoutMs]).toStrictEqual([{ type: 'pay', worker: 'default', timeout: 1000 }, ms]);
  });

  it('makes polls rarer, until one finds a job or the worker has been full', async () => {
    const { stream, polls } = working(
      { stream: true, maxJobsActive: 1, pollIntervalMs: undefined, handler: taking(10) },
      { polls: [[], [], [jobsOf(1)]] },
    );
    await advance(800);
    stream.emit('job', jobsOf(1)[0]);
    await advance(300);
    expect(polls).toEqual([0, 200, 500, 510, 710, 810, 1010].map((ms) => `1 at ${ms}`));
  });

  it.each([
    ['as many jobs as it asked for', 4, ['4 at 0', '2 at 0']],
    ['fewer jobs', 3, ['4 at 0']],
  ])('is filled up by further polls only after a full one, here with %s', async (_, count, expected) => {
    const { polls } = working(
      { stream: true, maxJobsActive: 8, handler: taking(10) },
      { polls: [[jobsOf(count)]] },
    );
    await advance(0);
    expect(polls).toEqual(expected);
  });

  it('leaves the capacity that a poll has reserved', async () => {
    const { stream, worker } = working(
      { stream: true, maxJobsActive: 4, handler: taking(10) },
      { polls: [[taking(10)().then(() => [])]] },
    );
    for (const job of jobsOf(4)) stream.emit('job', job);
    await advance(0);
    expect(worker.jobsActive).toBe(2);
  });

  it('that the gateway does not have is replaced by a full poll at once', async () => {
    const { stream, polls } = working({ stream: true }, { polls: [] });
    await advance(5);
    stream.emit('error', errorOf('UNIMPLEMENTED'));
    await advance(0);
    expect(polls).toEqual(['16 at 0', '32 at 5']);
  });

  it.each([
    [100, []],
    [125, ['renew 2 at 600']],
  ])(
    'counts as emptied only if the worker was full for less than half of a check: %i ms',
    async (ms, renewals) => {
      await advance(100);
      const { stream, steps } = working(
        { stream: true, maxJobsActive: 1, timeoutMs: 3000, handler: taking(ms) },
        { polls: [] },
      );
      await advance(260);
      stream.emit('job', jobsOf(1)[0]);
      await advance(240);
      stream.emit('job', jobsOf(2, { deadline: '0' })[1]);
      await advance(0);
      expect(steps.filter((step) => step.startsWith('renew'))).toEqual(renewals);
    },
  );

  it('waits for capacity that a poll has filled, and causes no poll while jobs keep coming', async () => {
    const full = working({ stream: true, maxJobsActive: 1, handler: taking(10) });
    await advance(1);
    full.stream.emit('job', jobsOf(2)[1]);
    const { stream, polls } = working({ stream: true }, { polls: [] });
    for (const job of jobsOf(3)) await advance(600).then(() => stream.emit('job', job));
    await advance(0);
    expect([full.metrics.jobsActive.mock.calls.flat(), polls]).toEqual([[1, 0, 1, 0], ['16 at 1']]);
  });

  it.each([
    ['1000', ['renew 2 at 600', 'renew 2 at 1100', 'complete 2 at 1200']],
    ['1600', ['renew 2 at 1100', 'complete 2 at 1200']],
  ])('tells by the deadline %s how long a job has waited in the buffer', async (deadline, expected) => {
    const { stream, steps, metrics } = working(
      { stream: true, maxJobsActive: 1, renewLeaseForMs: 9000, handler: taking(600) },
      { polls: [] },
    );
    await advance(0);
    for (const job of [jobsOf(1)[0], jobsOf(2, { deadline })[1]]) stream.emit('job', job);
    await advance(2000);
    expect(steps).toEqual(['renew 1 at 500', 'complete 1 at 600', ...expected]);
    expect(metrics.leaseRenewed).toHaveBeenCalledTimes(expected.length);
  });

  it.each([
    [errorOf('UNAVAILABLE'), 200, 200, 2],
    [errorOf('UNAVAILABLE'), 5000, 100, 2],
    [errorOf('DEADLINE_EXCEEDED'), 200, 100, 1],
    [errorOf('UNAUTHENTICATED', 'The bearer token of this stream has expired'), 200, 100, 1],
    [errorOf('UNAUTHENTICATED'), 200, 200, 2],
  ])(
    'that ends again with %s after %i ms is reopened after %i ms',
    async (error, lifeMs, pauseMs, reported) => {
      const { stream, streams, errors, polls, metrics } = working({ stream: true }, { polls: [] });
      stream.emit('error', new Error('Reset'));
      await advance(100 + lifeMs);
      stream.emit('error', error);
      await advance(500);
      const times = [0, 100, 100 + lifeMs + pauseMs];
      expect([streams.map(({ openedAt }) => openedAt), polls, errors.length]).toEqual([
        times,
        times.map((ms) => `16 at ${ms}`),
        reported,
      ]);
      expect(metrics.streamOpened).toHaveBeenCalledTimes(3);
    },
  );

  it('reads ahead as much as it has lately brought, within half of the free capacity', async () => {
    const {
      stream,
      streams: [{ readAhead }],
      polls,
    } = working({ stream: true, maxJobsActive: 8 }, { polls: [] });
    await advance(1001);
    const counts = [readAhead()];
    for (const job of jobsOf(6)) stream.emit('job', job);
    for (const ms of [0, 500]) counts.push(await advance(ms).then(readAhead));
    expect([counts, polls[1]]).toEqual([[0, 4, 2], expect.stringContaining('at 1001')]);
  });

  it('leaves a job that has spent its lease in the buffer, and keeps no timer at its end', async () => {
    const { worker, stream, steps, outcomes, errors } = working(
      { stream: true, maxJobsActive: 1, handler: taking(600) },
      { polls: [] },
    );
    await advance(0);
    for (const job of jobsOf(3)) stream.emit('job', job);
    await advance(2000);
    await worker.close();
    expect([steps, outcomes]).toEqual([
      ['complete 1 at 600', 'renew 2 at 600', 'complete 2 at 1200'],
      ['completed', 'completed', 'lost'],
    ]);
    expect([errors, vi.getTimerCount()]).toEqual([[], 0]);
  });
});

describe('closing', () => {
  it('yields a job that arrives after the deadline, with one attempt', async () => {
    const seen = working(
      {},
      { polls: [[taking(20)().then(() => jobsOf(1))]], rejections: { fail: ['UNAVAILABLE'] } },
    );
    void seen.worker.close({ deadlineMs: 10 });
    await advance(20);
    expect(seen).toMatchObject({
      steps: ['fail 1 at 20'],
      callOptions: [{ retry: false }],
      errors: ['UNAVAILABLE'],
    });
  });

  it.each([
    [900, ['fail 2 at 900']],
    [1100, []],
  ])(
    'after %i ms of a lease of 1,000 yields a waiting job only if no other worker can have it',
    async (ms, expected) => {
      const handler = () => new Promise(() => undefined);
      const { worker, steps } = working(
        { concurrency: 1, renewLeaseForMs: 0, handler },
        { polls: [[jobsOf(2)]] },
      );
      await advance(ms);

      void worker.close({ deadlineMs: 0 });
      await advance(10);

      expect(steps).toEqual(expected);
    },
  );

  it('leaves no timer that keeps the process alive, although a streamed job still hangs', async () => {
    const handler = () => new Promise(() => undefined);
    const { stream, worker } = working({ stream: true, maxJobsActive: 1, handler }, { polls: [] });
    await advance(0);
    stream.emit('job', jobsOf(1)[0]);
    await advance(0);

    void worker.close({ deadlineMs: 10 });
    await advance(1000);

    expect([worker.jobsActive, vi.getTimerCount()]).toEqual([1, 0]);
  });

  it('does not report the poll that it cancels, and does not pause after it', async () => {
    const { worker, errors } = working({}, { polls: [errorOf('CANCELLED')] });
    expect([await worker.close(), errors]).toEqual([[], []]);
  });

  it('by a signal finishes the jobs, which are traced and measured', async () => {
    const stop = new AbortController();
    const aroundJob = vi.fn((_, run) => run());
    await advance(5);
    const { worker, metrics } = working(
      { signal: stop.signal, handler: taking(50) },
      { tracing: { aroundJob } },
    );
    const closedAt = worker.closed.then(() => performance.now());
    await advance(1);
    stop.abort();
    await advance(100);
    expect([await closedAt, aroundJob.mock.calls.length]).toEqual([55, 1]);
    expect(
      [metrics.jobsActivated, metrics.jobsActive, metrics.jobsHandled].map(({ mock }) => mock.calls),
    ).toEqual([[[1, 'poll']], [[1], [0]], [[1, 'completed', 50]]]);
  });

  it('before the deadline leaves no timer and no listener', async () => {
    const { signal } = new AbortController();
    expect(await working({ signal }).worker.close({ deadlineMs: 100 })).toEqual([]);
    expect([vi.getTimerCount(), getEventListeners(signal, 'abort')]).toEqual([0, []]);
  });

  it('at the deadline aborts the running jobs, and yields the others with all retries', async () => {
    const handler = ({ key }) => taking({ 1: 10, 2: 20 }[key] ?? 900)();
    const { worker, steps, requests } = working(
      { concurrency: 2, renewLeaseForMs: 9000, handler },
      { polls: [[jobsOf(5)]] },
    );
    const closing = worker
      .close({ deadlineMs: 50 })
      .then((jobs) => [jobs.map(({ key }) => key).sort(), performance.now()]);
    await advance(2000);
    expect(await closing).toEqual([['3', '4', '5'], 50]);
    expect([steps, requests[2].retries, worker.jobsActive]).toEqual([
      ['complete 1 at 10', 'complete 2 at 20', 'fail 5 at 50'],
      3,
      0,
    ]);
  });
});

it.each([{ maxJobsActive: 0 }, { concurrency: 1.5 }, { timeoutMs: 0 }, { input: {} }, { output: {} }])(
  'a worker refuses %j',
  (options) => {
    expect(() => working(options)).toThrow(`Expected ${Object.keys(options)[0]} to be`);
  },
);
