/** Requests that wait for jobs: who is woken, when, and what ends the waiting. */
import { connect } from 'node:http2';
import { type CommandOutcome, makeKey } from '@grevy/protocol';
import { status } from '@grpc/grpc-js';
import { describe, expect, test } from 'vitest';
import { MAX_WOKEN_POLLS_PER_TYPE } from '../src/limits.js';
import { NO_JOBS, batch, failure, jobAnswer } from './answers.js';
import { frame, givenGateway, requestBytes } from '@grevy/test-support/gateway/gateway-client';
import { until } from '@grevy/test-support/waiting/until';
import { type ScriptedBus, topologyOf } from '@grevy/test-support/gateway/scripted-bus';

const WAIT = { type: 'work', worker: 'w', timeout: '60000', maxJobsToActivate: 1, requestTimeout: '600000' };
const SETTINGS = { enabled: true, timeoutMs: 10_000, probeTimeoutMs: 600_000, minEmptyResponses: 3 };

/** A broker with some jobs; like a real one it gives each only once. */
class Jobs {
  private next = 1;
  available = 0;
  readonly takenBy: string[] = [];

  constructor(private readonly bus: ScriptedBus) {
    bus.script = (command): CommandOutcome => {
      if (command.valueType !== 'JOB_BATCH' || this.available === 0) return NO_JOBS;
      this.available -= 1;
      this.takenBy.push(command.value.worker);
      return batch([makeKey(1, this.next++)]);
    };
  }

  add(count = 1): void {
    for (let job = 0; job < count; job++) {
      this.available += 1;
      this.bus.announceJobs('work');
    }
  }
}

async function given(longPolling = SETTINGS) {
  const started = await givenGateway({ settings: { longPolling } });
  return { ...started, jobs: new Jobs(started.bus) };
}

/** The partitions respond truthfully to queries, so no activation has been sent when the polls wait. */
async function givenWaiting(requests: readonly object[]) {
  const started = await given();
  const { bus, client, gateway, jobs } = started;
  bus.hasJobs = () => jobs.available > 0;
  const streams = [];
  const allWait = () => until(() => gateway.load.waitingPollsByType().get('work') === streams.length);
  for (const request of requests) {
    streams.push(client.open('ActivateJobs', { ...WAIT, ...request }));
    if (streams.length === 1) await allWait();
  }
  await allWait();
  return { ...started, streams };
}

describe('the subscription of waiting polls', () => {
  async function givenSubscribed(workers: readonly string[]) {
    const started = await given();
    const { bus, client, gateway } = started;
    Object.assign(bus, { hasJobs: () => false });
    const streams = [];
    for (const worker of workers) {
      streams.push(client.open('ActivateJobs', { ...WAIT, worker }));
      await until(() => gateway.load.waitingPollsByType().get('work') === streams.length);
    }
    const [subscription] = bus.jobStreams;
    return { ...started, streams, subscription, offer: () => subscription.push({ key: makeKey(1, 1) }) };
  }

  test('is one for a scope, and an offer sends the activation of the oldest poll before its answer', async () => {
    const { bus, jobs, streams, subscription, offer } = await givenSubscribed(['first', 'second']);
    expect([bus.jobStreams.size, subscription.spec]).toMatchObject([
      1,
      { isPollSubscription: true, tenantIds: ['<default>'] },
    ]);

    jobs.available = 1;

    expect([await offer(), jobs.takenBy]).toEqual([true, ['first']]);
    expect((await streams[0].ended).code).toBe(status.OK);
  });

  test('declines an offer when its poll has gone, and is closed then', async () => {
    const { bus, gateway, streams, offer } = await givenSubscribed(['gone']);

    streams[0].cancel();
    await until(() => gateway.load.openPolls === 0);

    expect([await offer(), bus.commands]).toEqual([false, []]);
    await until(() => bus.jobStreams.size === 0);
  });
});

describe('a request without jobs', () => {
  test('waits, and gets the first job that becomes available', async () => {
    const { bus, client, jobs } = await given();
    const stream = client.open('ActivateJobs', WAIT);
    await until(() => bus.commands.length === 1);

    jobs.add();

    expect((await stream.ended).code).toBe(status.OK);
    expect(stream.messages).toMatchObject([{ jobs: [{ key: '2251799813685249' }] }]);
  });

  test('passes an unhealthy partition over, and gets its job as soon as it is well', async () => {
    const { bus, client } = await given();
    bus.setTopology(topologyOf(2, () => true, [2]));
    bus.script = ({ partitionId }) => (partitionId === 2 ? batch([makeKey(2, 1)]) : NO_JOBS);
    const stream = client.open('ActivateJobs', WAIT);
    await until(() => bus.commands.length === 1);
    await client.call('Topology', {});
    expect(bus.commands.map(({ partitionId }) => partitionId)).toEqual([1]);

    bus.setTopology(topologyOf(2));

    expect((await stream.ended).code).toBe(status.OK);
    expect(stream.messages).toMatchObject([{ jobs: [{ key: '4503599627370497' }] }]);
  });

  test.each(['1', '50'])('ends without a message after its time (%s ms)', async (requestTimeout) => {
    const { bus, client, gateway } = await given();

    const stream = client.open('ActivateJobs', { ...WAIT, requestTimeout });

    expect((await stream.ended).code).toBe(status.OK);
    expect(stream.messages).toEqual([]);
    expect(bus.commands).toHaveLength(1);
    expect(gateway.load.openPolls).toBe(0);
  });

  test('waits the default time if it names none', async () => {
    const { client } = await given({ ...SETTINGS, timeoutMs: 20 });

    expect((await client.open('ActivateJobs', { ...WAIT, requestTimeout: 0 }).ended).code).toBe(status.OK);
  });

  test('also waits if it wants no jobs at all', async () => {
    const { bus, client, gateway, jobs } = await given();
    const stream = client.open('ActivateJobs', { ...WAIT, maxJobsToActivate: 0, requestTimeout: '200' });
    await until(() => gateway.load.openPolls === 1);

    jobs.add();

    expect((await stream.ended).code).toBe(status.OK);
    expect(bus.commands).toEqual([]);
  });

  test('does not wait while long polling is off', async () => {
    const { client } = await given({ ...SETTINGS, enabled: false });

    expect((await client.open('ActivateJobs', WAIT).ended).code).toBe(status.OK);
  });

  test.each(['TIMEOUT', 'NOT_SENT'])('gets its job after an activation has failed with %s', async (code) => {
    const { bus, jobs, streams } = await givenWaiting([{}]);
    const { script } = bus;
    bus.script = (...request) => (bus.commands.length === 1 ? failure(code, 'lost') : script(...request));

    jobs.add();
    await streams[0].ended;

    expect(jobs.takenBy).toEqual(['w']);
  });

  test(
    'shares its probe with other job types, as far as their names fit into one query',
    { tags: 'long' },
    async () => {
      const { bus, client } = await given({ ...SETTINGS, probeTimeoutMs: 20 });
      bus.hasJobs = () => false;
      const types = Array.from({ length: 201 }, (_, index) => String(index).padEnd(970, 'x'));
      for (const type of types) client.open('ActivateJobs', { ...WAIT, type });

      await expect
        .poll(() => bus.jobQueries.slice(-3).map(({ value }) => value.polls.length))
        .toEqual([100, 100, 1]);
      expect(bus.commands).toEqual([]);
    },
  );

  test('fails when a broker is too busy at a later try', async () => {
    const { bus, client } = await given();
    const stream = client.open('ActivateJobs', WAIT);
    await until(() => bus.commands.length === 1);

    bus.script = () => failure('RESOURCE_EXHAUSTED', 'busy');
    bus.announceJobs('work');

    expect((await stream.ended).code).toBe(status.RESOURCE_EXHAUSTED);
  });
});

describe('news of jobs', () => {
  test('wakes who has waited longest', async () => {
    const { jobs, streams } = await givenWaiting(['first', 'second', 'third'].map((worker) => ({ worker })));

    jobs.add(2);
    await Promise.all(streams.slice(0, 2).map(({ ended }) => ended));
    jobs.add();
    await streams[2]?.ended;

    expect(jobs.takenBy).toEqual(['first', 'second', 'third']);
  });

  test.each([
    ['and one more if it got all it asked for', 1, 2],
    ['and no more if there was less than it asked for', 2, 1],
  ])('costs one command, however many wait, %s', async (_name, maxJobsToActivate, commands) => {
    const { bus, client, gateway, jobs, streams } = await givenWaiting(Array(50).fill({ maxJobsToActivate }));

    jobs.add();
    await Promise.race(streams.map(({ ended }) => ended));
    await client.call('Topology', {});

    expect(bus.commands).toHaveLength(commands);
    expect(gateway.load.openPolls).toBe(49);
  });

  test('that comes while a request runs makes it run again', async () => {
    const { bus, client } = await given();
    let answer: (() => void) | undefined;
    bus.script = () =>
      bus.commands.length > 1
        ? batch([makeKey(1, 1)])
        : new Promise((resolve) => {
            answer = () => resolve(NO_JOBS);
          });
    const stream = client.open('ActivateJobs', WAIT);
    await until(() => answer !== undefined);

    bus.announceJobs('work');
    answer?.();

    expect((await stream.ended).code).toBe(status.OK);
    expect(stream.messages).toHaveLength(1);
  });

  test('of another type, or of a type that nobody asked for, changes nothing', async () => {
    const { bus, client, gateway } = await given();
    client.open('ActivateJobs', WAIT);
    await until(() => bus.commands.length === 1);

    bus.announceJobs('other');
    await client.call('Topology', {});

    expect(bus.commands).toHaveLength(1);
    expect(gateway.load.openPolls).toBe(1);
  });

  test('reaches every list of tenants', async () => {
    const { bus, client } = await givenGateway({
      settings: { multiTenancyEnabled: true, longPolling: SETTINGS },
      authenticate: () => ({ tenants: ['a', 'b'] }),
    });
    bus.script = () => NO_JOBS;
    client.open('ActivateJobs', { ...WAIT, tenantIds: ['a'] });
    await until(() => bus.commands.length === 1);
    const stream = client.open('ActivateJobs', { ...WAIT, tenantIds: ['b'] });
    await until(() => bus.commands.length === 2);

    bus.script = (command) =>
      command.valueType === 'JOB_BATCH' && command.value.tenantIds[0] === 'b'
        ? batch([makeKey(1, 1)], { tenantId: 'b' })
        : NO_JOBS;
    bus.announceJobs('work');

    expect((await stream.ended).code).toBe(status.OK);
    expect(stream.messages).toHaveLength(1);
  });

  test('that got lost is made up for by a probe', async () => {
    const { bus, client, jobs } = await given({ ...SETTINGS, probeTimeoutMs: 30 });
    const stream = client.open('ActivateJobs', WAIT);
    await until(() => bus.commands.length === 1);

    jobs.available = 1;

    expect((await stream.ended).code).toBe(status.OK);
    expect(stream.messages).toHaveLength(1);
  });

  test('a job whose client left meanwhile is yielded, and goes to the next one', async () => {
    const { bus, client, streams } = await givenWaiting([{}, {}]);
    const [leaving, staying] = streams;
    let answer: (() => void) | undefined;
    bus.script = ({ valueType, key }) => {
      if (valueType === 'JOB') {
        bus.script = () => batch([key]);
        bus.announceJobs('work');
        return jobAnswer(key);
      }
      return new Promise((resolve) => {
        answer = () => resolve(batch([makeKey(1, 1)]));
      });
    };

    bus.announceJobs('work');
    await until(() => answer !== undefined);
    leaving.cancel();
    await leaving.ended;
    await client.call('Topology', {}); // the cancellation has arrived when this is answered
    answer?.();

    expect((await staying.ended).code).toBe(status.OK);
    expect(staying.messages).toMatchObject([{ jobs: [{ key: '2251799813685249' }] }]);
  });
});

describe('clients that leave', () => {
  test('by cancelling free their request at once', async () => {
    const { bus, client, gateway } = await given();
    const stream = client.open('ActivateJobs', WAIT);
    await until(() => bus.commands.length === 1);

    stream.cancel();

    expect((await stream.ended).code).toBe(status.CANCELLED);
    await until(() => gateway.load.openPolls === 0);
  });

  test('by losing the connection free all their requests', async () => {
    const { gateway, address } = await given();
    const session = connect(`http://${address}`);
    session.on('error', () => undefined);
    for (let poll = 0; poll < 20; poll++) {
      const stream = session.request({
        ':method': 'POST',
        ':path': '/gateway_protocol.Gateway/ActivateJobs',
        'content-type': 'application/grpc',
        te: 'trailers',
      });
      stream.on('error', () => undefined);
      stream.end(frame(requestBytes('ActivateJobs', WAIT)));
    }
    await until(() => gateway.load.openPolls === 20);

    session.socket.resetAndDestroy();

    await until(() => gateway.load.openPolls === 0);
  });

  test('by their deadline get DEADLINE_EXCEEDED', async () => {
    const { client, gateway } = await given();
    const stream = client.open('ActivateJobs', WAIT, { deadline: Date.now() + 100 });

    expect((await stream.ended).code).toBe(status.DEADLINE_EXCEEDED);
    await until(() => gateway.load.openPolls === 0);
  });
});

describe('many waiting requests', () => {
  test('1,000 wait on one connection; 1,000 jobs wake each exactly once', { tags: 'long' }, async () => {
    const { gateway, jobs, streams } = await givenWaiting(Array(1000).fill({}));

    jobs.add(1000);
    const endings = await Promise.all(streams.map(({ ended }) => ended));

    expect(endings.every(({ code }) => code === status.OK)).toBe(true);
    expect(streams.every(({ messages }) => messages.length === 1)).toBe(true);
    expect(jobs.available).toBe(0);
    expect(gateway.load.openPolls).toBe(0);
  });
});

describe('news that brings no jobs', () => {
  test('wakes only some, and is verified by a query the next time', { tags: 'long' }, async () => {
    const { bus, client, gateway } = await givenWaiting(Array(200).fill({}));

    for (let job = 0; job < 200; job++) bus.announceJobs('work');
    await client.call('Topology', {});

    expect(bus.commands.splice(0).length).toBeLessThanOrEqual(MAX_WOKEN_POLLS_PER_TYPE + 1);

    bus.announceJobs('work');
    await client.call('Topology', {});

    expect(bus.commands).toEqual([]);
    expect(gateway.load.openPolls).toBe(200);
  });

  test('does not keep later jobs from those who wait', async () => {
    const { bus, client, jobs, streams } = await givenWaiting(Array(20).fill({}));
    for (let job = 0; job < 20; job++) bus.announceJobs('work');
    await client.call('Topology', {});

    jobs.add(20);
    const endings = await Promise.all(streams.map(({ ended }) => ended));

    expect(endings.every(({ code }) => code === status.OK)).toBe(true);
    expect(jobs.available).toBe(0);
  });
});

describe('before the cluster is known', () => {
  test('a request waits on when it finds no jobs then, and can still be cancelled', async () => {
    const { bus, client, gateway } = await given();
    bus.setTopology(undefined);
    const stream = client.open('ActivateJobs', WAIT);
    await until(() => gateway.load.openPolls === 1);
    bus.setTopology(topologyOf(1));
    await until(() => bus.commands.length === 1);
    expect(gateway.load.openPolls).toBe(1);

    stream.cancel();

    await until(() => gateway.load.openPolls === 0);
  });

  test('a request is open, and is served as soon as it is known', async () => {
    const { bus, client, gateway, jobs } = await given();
    bus.setTopology(undefined);
    jobs.available = 1;
    const stream = client.open('ActivateJobs', { ...WAIT, requestTimeout: '-1' });
    const leaving = client.open('ActivateJobs', WAIT);
    await until(() => gateway.load.openPolls === 2);

    leaving.cancel();
    await until(() => gateway.load.openPolls === 1);
    bus.setTopology(topologyOf(1));

    expect((await stream.ended).code).toBe(status.OK);
    expect(stream.messages).toHaveLength(1);
  });
});
