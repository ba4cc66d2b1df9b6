// When failures and backlogs of jobs are problems: three engines with their read models, in virtual time.
import { FULL_ACCESS, NO_KEY } from '@grevy/protocol';
import { VirtualRuntime } from '@grevy/runtime';
import { expect, test } from 'vitest';
import { Scenario } from '@grevy/test-support/read-model/scenario';
import { runQuery } from '../../read-model/src/queries/run-query.js';
import { checkProblems } from '../src/problems/check-problems.js';

const STEP_MS = 15_000;
const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
const STEPS_PER_MINUTE = 4;

type Outcome = 'complete' | 'fail' | 'hang';

class Shop {
  readonly partitions = [1, 2, 3].map(() => new Scenario());
  failures = 0;
  readonly #projected = new Map<Scenario, number>();
  #started = 0;

  constructor(
    private readonly retryBackoff = 60_000,
    more = '',
  ) {
    for (const each of this.partitions)
      each.deploy(
        `process order\n  start: startEvent\n  pay: serviceTask type=charge\n  f: start -> pay\n${more}`,
      );
  }

  start(count: number): void {
    for (let left = count; left > 0; left--) this.partitions[this.#started++ % 3].create('order');
  }

  /** Each partition is a cluster of its own, so a limit applies to each. */
  setPolicy(policy: object): void {
    for (const { engine } of this.partitions)
      engine.send('JOB_POLICY', 'SET', NO_KEY, { jobType: 'charge', ...policy });
  }

  /** In each step, instances start, a worker polls once, and time passes. Returns the problems after each step. */
  async run(steps: number, starts: number, outcome: () => Outcome, timeout = 1_000) {
    const seen = [];
    while (seen.length < steps) {
      this.start(starts);
      for (const partition of this.partitions) this.#work(partition, outcome, timeout);
      seen.push(await this.wait(STEP_MS));
    }
    return seen;
  }

  /** Takes up to so many jobs from each partition. Returns the function that completes them. */
  take(maxJobsToActivate: number, timeout = 100 * HOUR_MS, type = 'charge', worker = 'till') {
    const poll = { type, worker, timeout, maxJobsToActivate, tenantIds: ['<default>'] };
    const taken = this.partitions.flatMap(({ engine }) =>
      engine.send('JOB_BATCH', 'ACTIVATE', NO_KEY, poll).record.value.jobKeys.map((key) => ({ engine, key })),
    );
    return (intent = 'COMPLETE', value = {}) =>
      taken.forEach(({ engine, key }) => engine.send('JOB', intent, key, value));
  }

  /** Returns the problems after this time. */
  wait(durationMs: number) {
    for (const partition of this.partitions) {
      const { engine } = partition;
      engine.advance(durationMs);
      partition.catchUp(engine.records.slice(this.#projected.get(partition)));
      this.#projected.set(partition, engine.records.length);
    }
    return this.#problems();
  }

  #work(partition: Scenario, outcome: () => Outcome, timeout: number): void {
    const { engine } = partition;
    engine.send('JOB_QUEUE', 'DISPATCH', NO_KEY, { jobType: 'charge', tenantId: '<default>' });
    const poll = { type: 'charge', timeout, maxJobsToActivate: 100, tenantIds: ['<default>'] };
    for (const key of engine.send('JOB_BATCH', 'ACTIVATE', NO_KEY, poll).record.value.jobKeys) {
      const result = outcome();
      if (result === 'complete') engine.send('JOB', 'COMPLETE', key, {});
      if (result !== 'fail') continue;
      engine.send('JOB', 'FAIL', key, {
        retries: 9,
        retryBackoff: this.retryBackoff,
        errorMessage: 'status 503',
      });
      this.failures += 1;
    }
  }

  async #problems() {
    const sources = {
      readModel: {
        ask: async (name, query) =>
          this.partitions.flatMap(({ database }) => runQuery(database, name, query, FULL_ACCESS)),
        reached: async () => true,
      },
      bus: { topology: () => ({ partitionsCount: 1 }) },
      state: { partitions: async () => [{ partitionId: 1 }] },
      clock: { now: () => this.partitions[0].engine.now },
      survey: {
        workers: async () =>
          ['charge', 'ship'].map((jobType) => ({ jobType, tenantIds: ['<default>'], isPolling: true })),
      },
    };
    const kinds = await checkProblems(sources, [
      'incidents',
      'failing-jobs',
      'unserved-jobs',
      'growing-backlogs',
    ]);
    expect(kinds.flatMap(({ unchecked }) => unchecked ?? [])).toEqual([]);
    return kinds.flatMap(({ kind, findings }) => findings.map((finding) => ({ kind, ...finding })));
  }
}

const [complete, fail, hang] = (['complete', 'fail', 'hang'] as const).map((outcome) => () => outcome);

function failing(rate: number): () => Outcome {
  const runtime = new VirtualRuntime({ seed: 1 });
  return () => (runtime.random() < rate ? 'fail' : 'complete');
}

test.each([
  [15, 600_000],
  [2, 30_000],
])(
  'an hour with 2 percent of transient failures raises nothing (%i jobs a step, backoff of %i ms)',
  async (starts, backoffMs) => {
    const shop = new Shop(backoffMs);
    expect((await shop.run(60 * STEPS_PER_MINUTE, starts, failing(0.02))).flat()).toEqual([]);
    expect(shop.failures).toBeGreaterThan(2 * starts);
    expect((await shop.run(1, 30, fail)).at(-1)).toMatchObject([{ kind: 'failing-jobs' }]);
  },
);

test('an outage is a problem at once, and stays one after the recovery until its jobs are retried', async () => {
  const shop = new Shop(120_000);
  await shop.run(2, 90, complete);
  const outage = [
    { kind: 'failing-jobs', jobType: 'charge', count: 90, backingOff: 90, errorType: 'FAILED' },
  ];
  expect(await shop.run(1, 90, fail)).toMatchObject([outage]);
  expect(await shop.run(3, 90, complete)).toMatchObject([outage, outage, outage]);
  expect((await shop.run(6, 0, complete)).at(-1)).toEqual([]);
});

test('a target that fails half of the calls is a problem', async () => {
  expect((await new Shop().run(3, 60, failing(0.5))).at(-1)).toMatchObject([{ kind: 'failing-jobs' }]);
});

test('a single job among successes is a problem from its fifth failure', async () => {
  const shop = new Shop(0);
  let calls = 0;
  await shop.run(1, 9, () => (calls++ === 0 ? 'fail' : 'complete'));
  expect(await shop.run(4, 0, fail)).toMatchObject([[], [], [], [{ count: 1 }]]);
});

test.each([
  'Failed to send activated jobs to client: The worker was closed',
  'the response is bigger than the maximum allowed message size 4194304',
])('jobs that are handed back with "%s" fail only as often as they really do', async (errorMessage) => {
  const shop = new Shop(0);
  const handBack = (times: number, retries: number) => {
    for (let left = times; left > 0; left--) shop.take(9)('FAIL', { retries, errorMessage });
    return shop.wait(MINUTE_MS);
  };
  shop.start(3);
  expect(await handBack(6, 3)).toEqual([]);
  expect(await shop.run(2, 0, fail)).toEqual([[], []]);
  expect(await shop.run(1, 0, fail)).toMatchObject([[{ kind: 'failing-jobs', count: 3 }]]);
  await shop.run(2, 0, fail);
  // The three jobs that have failed five times stay listed, and the new ones do not join them.
  shop.start(6);
  expect(await handBack(1, 9)).toMatchObject([{ kind: 'failing-jobs', count: 3 }]);
});

test('jobs that a gateway yields with a reason are not failing', async () => {
  const shop = new Shop(0);
  shop.start(3);
  for (let count = 0; count < 6; count++)
    shop.take(9)('FAIL', { retries: 3, errorMessage: 'Later', yieldReason: 'SECRETS_NOT_LOADED' });
  expect(await shop.wait(MINUTE_MS)).toEqual([]);
});

test('jobs that time out are a problem also after they were handed back', async () => {
  const shop = new Shop();
  shop.start(12);
  shop.take(9)('FAIL', { retries: 3, errorMessage: 'Failed to send activated jobs to client' });
  expect(await shop.run(2, 0, hang)).toMatchObject([[], [{ count: 12, errorType: 'TIMED_OUT' }]]);
});

test('jobs that time out are a problem from the second time, also while a worker holds them', async () => {
  const shop = new Shop();
  shop.start(12);
  const problem = [{ count: 12, errorType: 'TIMED_OUT', search: 'state:active at:pay' }];
  expect(await shop.run(2, 0, hang)).toMatchObject([[], problem]);
  expect(await shop.run(1, 0, hang, 600_000)).toMatchObject([problem]);
});

test.each([
  ['a pause with new jobs', { paused: true }, 0, 3, [{ count: 72, isPaused: true }]],
  ['a pause without new jobs', { paused: true }, 9, 0, [{ count: 9, reason: 'PAUSE' }]],
  ['a limit below the demand', { maxActive: 1 }, 90, 6, [{ count: 162, isPaused: false }]],
  ['a limit that equals the demand', { maxActive: 1 }, 90, 3, [{ count: 90, reason: 'LIMIT' }]],
  ['a daily rate that works off a burst', { rateActivations: 2, ratePeriodMs: 24 * HOUR_MS }, 30, 0, []],
  ['a limit that works off a burst', { maxActive: 2 }, 180, 3, []],
])('the backlog after six minutes of %s', async (_, policy, burst, starts, expected) => {
  const shop = new Shop();
  shop.setPolicy(policy);
  shop.start(burst);
  const seen = await shop.run(6 * STEPS_PER_MINUTE, starts, complete);
  expect(seen.at(-1)).toMatchObject(expected.map((each) => ({ kind: 'growing-backlogs', ...each })));
  expect((expected.length === 0 ? seen : seen.slice(0, 4 * STEPS_PER_MINUTE)).flat()).toEqual([]);
});

test.each([0.05, 0.15])(
  'a failure rate of %d leaves no backlog, although old jobs return from their backoff',
  async (rate) => {
    expect(
      (await new Shop(600_000).run(60, 30, failing(rate)))
        .flat()
        .filter(({ kind }) => kind === 'growing-backlogs'),
    ).toEqual([]);
  },
);

test.each([
  ['is too slow for the new jobs', 0, 6, MINUTE_MS, [{ reason: 'SLOW' }]],
  ['is too slow for a few jobs an hour', 0, 6, 40 * MINUTE_MS, [{ reason: 'SLOW' }]],
  ['would need days for a bulk', 300, 0, 50 * MINUTE_MS, [{ reason: 'SLOW' }]],
  ['works off a bulk', 300, 1, MINUTE_MS, []],
  ['works off a bulk of long jobs', 30, 0, 30 * MINUTE_MS, []],
  ['keeps up with long jobs', 3, 3, 20 * MINUTE_MS, []],
])('a worker that %s', async (_, bulk, starts, jobMs, expected) => {
  const shop = new Shop();
  shop.start(bulk);
  const seen = [];
  while (seen.length < 40) {
    shop.start(starts);
    const finish = shop.take(1);
    seen.push(await shop.wait(jobMs / 2), await shop.wait(jobMs / 2));
    finish();
  }
  if (expected.length === 0) expect(seen.flat()).toEqual([]);
  expect(seen.slice(-10)).toMatchObject(Array(10).fill(expected));
  shop.take(1_000)();
  expect(await shop.wait(0)).toEqual([]);
});

test('a dead worker with a long lease is named, until another one makes the queue shrink', async () => {
  const shop = new Shop();
  shop.start(300);
  shop.take(1);
  expect(await shop.wait(4 * MINUTE_MS)).toEqual([]);
  expect(await shop.wait(2 * MINUTE_MS)).toMatchObject([
    { kind: 'growing-backlogs', count: 297, reason: 'STALLED', worker: 'till' },
  ]);
  shop.take(5)();
  expect(await shop.wait(1_000)).toEqual([]);
});

test.each([
  ['a rate', { rateActivations: 1, ratePeriodMs: 10_000 }],
  ['a limit', { maxActive: 1 }],
])('jobs under %s wait for a worker that holds others of their type', async (_, policy) => {
  const shop = new Shop();
  for (const each of shop.partitions) {
    each.deploy('process refund\n  start: startEvent\n  pay: serviceTask type=charge\n  f: start -> pay');
    each.create('refund');
  }
  shop.take(1);
  shop.setPolicy({ ...policy, bpmnProcessId: 'order' });
  shop.start(3);
  expect(await shop.wait(HOUR_MS)).toEqual([]);
  expect(await shop.wait(6 * HOUR_MS)).toMatchObject([
    { kind: 'growing-backlogs', processDefinitionId: 'order', count: 3, reason: 'STALLED', worker: 'till' },
  ]);
});

test('jobs that are completed only after a timeout are failing, but not those of one restart', async () => {
  const shop = new Shop();
  const round = async (timeout: number) => {
    shop.start(30);
    const finish = shop.take(10, timeout);
    await shop.wait(40_000);
    shop.take(10, timeout);
    finish();
    return shop.wait(0);
  };
  expect(await round(30_000)).toEqual([]);
  await round(30_000);
  await round(30_000);
  expect(await round(30_000)).toMatchObject([{ kind: 'failing-jobs', errorType: 'TIMED_OUT', count: 120 }]);
  expect(await round(60_000)).toEqual([]);
});

test('a bulk whose jobs end in modelled errors is being worked off', async () => {
  const shop = new Shop(0, 'declined: boundaryEvent attachedTo=pay error=declined');
  shop.start(90);
  for (let minute = 0; minute < 15; minute++) {
    shop.take(2)('THROW_ERROR', { errorCode: 'declined' });
    expect(await shop.wait(MINUTE_MS)).toEqual([]);
  }
});

test.each([
  ['a bulk is no problem', 240, 0, 2, []],
  ['a steady load is a problem', 0, 12, 2, ['SLOW']],
  ['a bulk is a problem if it does nothing', 240, 0, 0, ['STALLED']],
])('a slower second task in %s', async (_, bulk, starts, shipped, reasons) => {
  const shop = new Shop(0, 'ship: serviceTask type=ship\ng: pay -> ship');
  shop.start(bulk);
  const seen = new Set();
  for (let minute = 0; minute < 40; minute++) {
    shop.start(starts);
    shop.take(4)();
    if (shipped > 0) shop.take(shipped, HOUR_MS, 'ship')();
    for (const { reason } of await shop.wait(MINUTE_MS)) seen.add(reason);
  }
  expect([...seen]).toEqual(reasons);
});

test.each([
  [
    'finishes none is listed, also beside a healthy one',
    Infinity,
    [{ reason: 'STALLED', worker: 'till', count: 60 }],
  ],
  ['needs ten hours for each is no problem', 10, []],
])('a worker that keeps taking jobs with a long lease and %s', async (_, jobHours, expected) => {
  const shop = new Shop();
  const [held, seen] = [[], []];
  while (seen.length < 20) {
    shop.start(6);
    shop.take(1, HOUR_MS, 'charge', 'other')();
    held.push(shop.take(1, 24 * HOUR_MS));
    if (held.length > jobHours) held.shift()();
    seen.push(await shop.wait(HOUR_MS));
  }
  expect(seen).toMatchObject([...Array(12).fill([]), ...Array(7).fill(expected.map(() => ({}))), expected]);
  for (const finish of held) finish();
  expect(await shop.wait(0)).toEqual([]);
});
