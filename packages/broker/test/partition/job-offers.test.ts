// A leader keeps a batch open while a gateway answers the offer of a job (ADR 28).
import { DEFAULT_TENANT_ID, NO_KEY } from '@grevy/protocol';
import { MemoryCheckpoints } from '@grevy/store';
import { settled } from '@grevy/test-support/broker/manual-clock';
import { HeldLog, PartitionFixture } from '@grevy/test-support/broker/partition-fixture';
import { expect, test } from 'vitest';
import { JOB_OFFERS } from '../../src/limits.js';

async function deployed(options = {}) {
  const log = new HeldLog();
  const fixture = await PartitionFixture.open({ log, ...options });
  await fixture.deploy();
  return { log, fixture, clock: fixture.clock };
}

/** A gateway with a subscription, which answers its offers when the test says so. */
function gatewayOf(fixture: PartitionFixture, scope = {}) {
  const unanswered = [];
  const gateway = {
    offers: [],
    jobs: [],
    async accept(maxJobsToActivate = 1) {
      const request = { type: 'charge', worker: 'w', timeout: 600_000, maxJobsToActivate };
      void fixture
        .send('JOB_BATCH', 'ACTIVATE', NO_KEY, request)
        .then(({ record }) => gateway.jobs.push(...record.value.jobKeys));
      await gateway.answer(true);
    },
    async answer(isAccepted: boolean) {
      unanswered.shift()(isAccepted);
      await settled();
    },
  };
  const push = (offer) => {
    gateway.offers.push(offer);
    return new Promise((resolve) => unanswered.push(resolve));
  };
  fixture.subscriptions.add({ jobType: 'charge', tenantIds: [DEFAULT_TENANT_ID], ...scope, push });
  return gateway;
}

/** The outcomes appear in the returned list. */
async function start(fixture: PartitionFixture, count = 1) {
  const outcomes = [];
  for (let index = 0; index < count; index += 1)
    void fixture.create().then((outcome) => outcomes.push(outcome.code ?? outcome.kind));
  await settled();
  return outcomes;
}

test('the activation joins the append that creates the job, and nothing leaves before that append is durable', async () => {
  const { log, fixture } = await deployed();
  const gateway = gatewayOf(fixture);
  log.hold();
  const outcomes = await start(fixture);
  expect([log.waitingAppends, gateway.offers[0].job.type]).toEqual([0, '']);

  await gateway.accept();
  expect([log.waitingAppends, outcomes, gateway.jobs]).toEqual([1, [], []]);
  log.confirmAll();
  await settled();

  expect([outcomes, gateway.jobs]).toEqual([['accepted'], [gateway.offers[0].key]]);
  expect(fixture.jobTypes).toEqual([]);
  const records = await fixture.records();
  expect(records.map(({ position }) => position)).toEqual(records.map((_, index) => index + 1));
  expect(records.at(-1)).toMatchObject({ intent: 'ACTIVATED', value: { jobKeys: gateway.jobs } });
});

test('jobs that one poll has no room for are offered again, then to the next gateway, and are announced in the end', async () => {
  const { log, fixture } = await deployed();
  const [one, other] = [gatewayOf(fixture), gatewayOf(fixture)];
  log.hold();
  await start(fixture, 4);

  await one.accept();
  await other.answer(false);
  await one.accept(2);
  await one.answer(false);
  expect(log.waitingAppends).toBe(1);
  log.confirmAll();
  await settled();

  expect([one.jobs.length, one.offers.length, other.offers.length]).toEqual([3, 3, 1]);
  expect(fixture.jobTypes).toContain('charge');
});

test('a gateway that accepts and takes nothing is not asked again, and the job is announced', async () => {
  const { fixture } = await deployed();
  const gateway = gatewayOf(fixture);
  const outcomes = await start(fixture);

  await gateway.answer(true);

  expect([outcomes, gateway.offers.length, fixture.jobTypes]).toEqual([['accepted'], 1, ['charge']]);
});

test.each([{ jobType: 'other' }, { tenantIds: ['other'] }, { processIds: ['other'] }])(
  'nothing waits for a subscription with %j',
  async (scope) => {
    const { fixture } = await deployed();
    const gateway = gatewayOf(fixture, scope);

    expect([await start(fixture), gateway.offers]).toEqual([['accepted'], []]);
  },
);

test('a large batch does not wait', async () => {
  const { fixture } = await deployed();
  const gateway = gatewayOf(fixture);

  expect(await start(fixture, JOB_OFFERS.maxCommands)).toHaveLength(JOB_OFFERS.maxCommands);
  expect(gateway.offers).toEqual([]);
});

test('a gateway that hangs delays one append, and gets offers again when it has answered', async () => {
  const { fixture, clock } = await deployed();
  const gateway = gatewayOf(fixture);
  const outcomes = await start(fixture);

  await clock.advance(JOB_OFFERS.maxWaitMs);
  expect([outcomes, fixture.jobTypes]).toEqual([['accepted'], ['charge']]);
  expect(await start(fixture)).toEqual(['accepted']);
  await gateway.accept(2);

  expect(gateway.jobs).toHaveLength(2);
  expect([await start(fixture), gateway.offers.length]).toEqual([[], 2]);
});

test('a gateway that keeps declining gets only an occasional offer', async () => {
  const { fixture, clock } = await deployed();
  const gateway = gatewayOf(fixture);
  for (let count = 0; count < JOB_OFFERS.missesBeforeRest; count += 1) {
    await start(fixture);
    await gateway.answer(false);
  }

  expect(await start(fixture)).toEqual(['accepted']);
  await clock.advance(JOB_OFFERS.restMs);
  expect([await start(fixture), gateway.offers.length]).toEqual([[], JOB_OFFERS.missesBeforeRest + 1]);
});

test('a query that has seen the open batch is answered when that batch is durable', async () => {
  const { fixture } = await deployed();
  const gateway = gatewayOf(fixture);
  await start(fixture);
  let isAnswered = false;
  const query = { tenantId: '', jobType: '' };
  void fixture.send('JOB_QUEUE', 'QUERY', NO_KEY, query).then(() => (isAnswered = true));
  await settled();
  expect(isAnswered).toBe(false);

  await gateway.answer(false);

  expect(isAnswered).toBe(true);
});

test.each(['checkpoint', 'close'])('%s appends the open batch first', async (operation) => {
  const checkpoints = new MemoryCheckpoints();
  const { fixture } = await deployed({ checkpoints });
  gatewayOf(fixture);
  const outcomes = await start(fixture);

  await fixture.partition[operation]();

  expect([outcomes, fixture.failures]).toEqual([['accepted'], []]);
  expect(checkpoints.position).toBe((await fixture.records()).at(-1).position);
});

test('after a pause, the activation joins the batch but is not processed', async () => {
  const { fixture } = await deployed();
  const gateway = gatewayOf(fixture);
  const outcomes = await start(fixture);

  fixture.partition.pause();
  await gateway.accept();
  expect([outcomes, gateway.jobs, fixture.failures]).toEqual([['accepted'], [], []]);
  fixture.partition.resume();
  await settled();

  expect(gateway.jobs).toHaveLength(1);
});

test('when an earlier append fails, the commands of the open batch may be sent again', async () => {
  const { log, fixture, clock } = await deployed();
  log.hold();
  const appended = await start(fixture);
  const gateway = gatewayOf(fixture);
  const open = await start(fixture);

  log.failAll(new Error('The disk is gone'));
  await settled();
  await gateway.answer(true);
  await clock.advance(JOB_OFFERS.maxWaitMs);

  expect([appended, open, fixture.failures.length]).toEqual([['OUTCOME_UNKNOWN'], ['NOT_SENT'], 1]);
});
