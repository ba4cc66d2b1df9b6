// When the partition looks for what is due, and how much of it at once.
import {
  FEATURE_LEVELS,
  makeKey,
  NO_KEY,
  VALUE_TYPES,
  type AnyRecord,
  type CommandRequest,
  type JsonDocument,
} from '@grevy/protocol';
import { encodeRecords, LOG_START, VolatileLog } from '@grevy/log';
import { olderLog } from '@grevy/test-support/engine/older-log';
import { describe, expect, it } from 'vitest';
import { until } from '@grevy/test-support/waiting/until';
import {
  COMMANDS_PER_CHECK,
  KEY_RELEASE_PAUSE_MS,
  KEYS_RELEASED_BETWEEN_PAUSES,
  MAX_DUE_DATE_WAIT_MS,
} from '../../src/limits.js';
import { DEFAULT_CHECKS } from '../../src/core/check-settings.js';
import { settled } from '@grevy/test-support/broker/manual-clock';
import { PartitionFixture, type FixtureOptions } from '@grevy/test-support/broker/partition-fixture';

const MODEL = `<?xml version="1.0" encoding="UTF-8"?>
<bpmn:definitions xmlns:bpmn="http://www.omg.org/spec/BPMN/20100524/MODEL"
  xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
  xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" targetNamespace="http://grevy.test">
  <bpmn:message id="paid" name="paid">
    <bpmn:extensionElements><zeebe:subscription correlationKey="=order" /></bpmn:extensionElements>
  </bpmn:message>
  <bpmn:process id="waits-for-time" isExecutable="true">
    <bpmn:startEvent id="start" />
    <bpmn:intermediateCatchEvent id="wait">
      <bpmn:timerEventDefinition id="timer">
        <bpmn:timeDuration xsi:type="bpmn:tFormalExpression">PT10S</bpmn:timeDuration>
      </bpmn:timerEventDefinition>
    </bpmn:intermediateCatchEvent>
    <bpmn:sequenceFlow id="f1" sourceRef="start" targetRef="wait" />
  </bpmn:process>
  <bpmn:process id="waits-for-message" isExecutable="true">
    <bpmn:startEvent id="s" />
    <bpmn:intermediateCatchEvent id="catch">
      <bpmn:messageEventDefinition id="message" messageRef="paid" />
    </bpmn:intermediateCatchEvent>
    <bpmn:sequenceFlow id="g1" sourceRef="s" targetRef="catch" />
  </bpmn:process>
  <bpmn:process id="fails-with-timer" isExecutable="true">
    <bpmn:startEvent id="begin" />
    <bpmn:serviceTask id="task">
      <bpmn:extensionElements>
        <zeebe:taskDefinition type="work" />
        <zeebe:ioMapping><zeebe:output source="=assert(x, false)" target="y" /></zeebe:ioMapping>
      </bpmn:extensionElements>
    </bpmn:serviceTask>
    <bpmn:boundaryEvent id="late" attachedToRef="task">
      <bpmn:outgoing>h2</bpmn:outgoing>
      <bpmn:timerEventDefinition id="lateTimer">
        <bpmn:timeDuration xsi:type="bpmn:tFormalExpression">PT10S</bpmn:timeDuration>
      </bpmn:timerEventDefinition>
    </bpmn:boundaryEvent>
    <bpmn:endEvent id="end" />
    <bpmn:sequenceFlow id="h1" sourceRef="begin" targetRef="task" />
    <bpmn:sequenceFlow id="h2" sourceRef="late" targetRef="end" />
  </bpmn:process>
</bpmn:definitions>`;

/** More than a check writes at a time, twice. */
const MANY = 2 * COMMANDS_PER_CHECK + 1;

async function opened(options: FixtureOptions = {}): Promise<PartitionFixture> {
  const fixture = await PartitionFixture.open(options);
  const resources = [{ resourceName: 'waits.bpmn', resource: new TextEncoder().encode(MODEL) }];
  // The response would wait for a second partition, which these tests do not run.
  void fixture.send('DEPLOYMENT', 'CREATE', NO_KEY, { resources });
  await settled();
  expect(fixture.partition.engine.state.processDefinitions.size).toBe(3);
  return fixture;
}

function start(fixture: PartitionFixture, bpmnProcessId: string, variables = '{}') {
  const input = { bpmnProcessId, variables: variables as JsonDocument };
  return fixture.send('PROCESS_INSTANCE_CREATION', 'CREATE', NO_KEY, input);
}

function publish(fixture: PartitionFixture, correlationKey: string, timeToLive: number) {
  return fixture.send('MESSAGE', 'PUBLISH', NO_KEY, { name: 'paid', correlationKey, timeToLive });
}

/** The positions of the commands or events of an intent. */
async function positionsOf(fixture: PartitionFixture, intent: AnyRecord['intent']): Promise<number[]> {
  const records = await fixture.records();
  return records
    .filter((record) => record.intent === intent && record.recordType !== 'COMMAND_REJECTION')
    .map(({ position }) => position);
}

/** What was sent to the other side of a message subscription. */
function ofSubscriptions({ sent }: PartitionFixture): readonly CommandRequest[] {
  return sent.filter(({ valueType }) => valueType.endsWith('MESSAGE_SUBSCRIPTION'));
}

describe('the check of timers', () => {
  it('given a timer, then its command is written when it is due and not before', async () => {
    const fixture = await opened();
    await start(fixture, 'waits-for-time');
    await fixture.clock.advance(9_900);
    expect(await positionsOf(fixture, 'TRIGGER')).toEqual([]);

    await fixture.clock.advance(200);
    expect(await positionsOf(fixture, 'TRIGGERED')).toHaveLength(1);
    expect(fixture.partition.engine.state.timers.table.size).toBe(0);
  });

  it('given a clock that is set to a later time, then its command is written soon and not after the whole delay', async () => {
    const fixture = await opened();
    await start(fixture, 'waits-for-time');
    fixture.clock.set(fixture.clock.now() + 3_600_000);
    await fixture.clock.advance(MAX_DUE_DATE_WAIT_MS);
    expect(await positionsOf(fixture, 'TRIGGERED')).toHaveLength(1);
  });

  it(
    'given many timers due at once, then a client does not wait for all of them',
    { tags: 'long' },
    async () => {
      const fixture = await opened();
      const timerCount = 4 * COMMANDS_PER_CHECK;
      await Promise.all(Array.from({ length: timerCount }, () => start(fixture, 'waits-for-time')));
      await fixture.clock.advance(9_000);
      const isDone = fixture.clock.advance(1_200);
      const { table } = fixture.partition.engine.state.timers;
      while (table.size === timerCount) await new Promise((resolve) => setImmediate(resolve));
      // The first timers are being triggered; the client comes after them.
      expect(await publish(fixture, 'any', 0)).toMatchObject({ kind: 'accepted' });
      await isDone;
      await until(() => fixture.partition.engine.state.timers.table.size === 0);

      const triggers = await positionsOf(fixture, 'TRIGGER');
      const [published] = await positionsOf(fixture, 'PUBLISHED');
      expect(triggers).toHaveLength(timerCount);
      const before = triggers.filter((position) => position < (published ?? 0));
      expect(before.length).toBeLessThanOrEqual(2 * COMMANDS_PER_CHECK);
    },
  );

  it('given a due timer that its element refuses, then it rests while other timers fire', async () => {
    const fixture = await opened();
    await start(fixture, 'fails-with-timer');
    const job = [...fixture.partition.engine.state.jobs.entries()][0]?.[0];
    await fixture.send('JOB', 'COMPLETE', job as never, {});
    await fixture.clock.advance(20_000);
    expect(await positionsOf(fixture, 'TRIGGER')).toHaveLength(1);

    await start(fixture, 'waits-for-time');
    await fixture.clock.advance(20_000);
    expect(await positionsOf(fixture, 'TRIGGER')).toHaveLength(2);
    expect(await positionsOf(fixture, 'TRIGGERED')).toHaveLength(1);
  });

  it('given a timer that was refused, then it is tried again when processing goes on after a pause', async () => {
    const fixture = await opened();
    await start(fixture, 'fails-with-timer');
    const job = [...fixture.partition.engine.state.jobs.entries()][0]?.[0];
    await fixture.send('JOB', 'COMPLETE', job as never, {});
    await fixture.clock.advance(20_000);

    fixture.partition.pause();
    fixture.partition.resume();
    await fixture.clock.advance(1_000);

    expect(await positionsOf(fixture, 'TRIGGER')).toHaveLength(2);
  });
});

describe('the check of messages', () => {
  it('given messages whose time has ended, then they expire within a minute, some at a time', async () => {
    const fixture = await opened();
    await Promise.all(Array.from({ length: MANY }, (_, index) => publish(fixture, `key-${index}`, 1_000)));
    await fixture.clock.advance(59_000);
    expect(fixture.partition.engine.state.messages.table.size).toBe(MANY);

    await fixture.clock.advance(2_000);
    await until(() => fixture.partition.engine.state.messages.table.size === 0);
    const records = await fixture.records();
    const sizes = records.flatMap((record) =>
      record.valueType === 'MESSAGE_BATCH' ? [record.value.messageKeys.length] : [],
    );
    expect(sizes).toEqual([COMMANDS_PER_CHECK, COMMANDS_PER_CHECK, 1]);
  });
});

describe('the check of idempotency keys', () => {
  it(
    'given keys whose retention has ended, then they are released some at a time',
    { tags: 'long' },
    async () => {
      const fixture = await opened();
      const startWithKey = (_, index) =>
        fixture.send('PROCESS_INSTANCE_CREATION', 'CREATE', NO_KEY, {
          bpmnProcessId: 'waits-for-message',
          idempotencyHash: `key-${index}`,
        });
      await Promise.all(Array.from({ length: MANY }, startWithKey));
      const { table } = fixture.partition.engine.state.idempotencyKeys;
      expect(table.size).toBe(MANY);

      await fixture.clock.advance(24 * 3_600_000 + 60_000);
      await until(() => table.size === 0);
      const releases = (await fixture.records()).filter(({ intent }) => intent === 'RELEASED');
      expect(releases.map(({ value }) => value.expiredKeys.length)).toEqual([
        COMMANDS_PER_CHECK,
        COMMANDS_PER_CHECK,
        1,
      ]);
    },
  );

  it('given very many expired keys, then they are released with pauses, and faster than new ones come', async () => {
    const fixture = await opened();
    const { table } = fixture.partition.engine.state.idempotencyKeys;
    const take = (count: number, deadline: number) => {
      for (let index = 0; index < count; index++) {
        const counter = ++lastCounter;
        const entry = VALUE_TYPES.IDEMPOTENCY_KEY.value.create({ idempotencyHash: `${counter}`, deadline });
        table.insert(makeKey(1, counter), entry);
      }
    };
    let lastCounter = 1_000;
    const step = KEYS_RELEASED_BETWEEN_PAUSES;
    take(5 * step, 0);
    await start(fixture, 'waits-for-message', '{"order":"a"}');

    await fixture.clock.advance(DEFAULT_CHECKS.messageExpiryPeriodMs);
    await until(() => table.size <= 4 * step);
    await settled();
    expect(table.size).toBe(4 * step);

    take(2 * step, Number.MAX_SAFE_INTEGER);
    await fixture.clock.advance(KEY_RELEASE_PAUSE_MS);
    await until(() => table.size <= 3 * step);
    await settled();
    expect(table.size).toBe(3 * step);

    await fixture.clock.advance(KEY_RELEASE_PAUSE_MS);
    await until(() => table.size === 2 * step);
  });
});

describe('the check of message subscriptions', () => {
  it('given a command that a release without the outbox has sent, then it is sent again and again', async () => {
    const older = await opened({ partitionCount: 2 });
    await start(older, 'waits-for-message', '{"order":"a"}');
    const records = olderLog(await older.records(), FEATURE_LEVELS.INITIAL);
    const log = new VolatileLog({ partitionId: 1 });
    const { writer } = await log.lead(LOG_START, { nodeId: 0, member: 'older', version: '8.3.13' }, 1_000);
    await writer.append({ firstPosition: 1, recordCount: records.length, payload: encodeRecords(records) });
    const fixture = await PartitionFixture.open({ partitionCount: 2, log });
    await settled();

    await fixture.clock.advance(29_000);
    expect(ofSubscriptions(fixture)).toEqual([]);
    await fixture.clock.advance(2_000);
    expect(ofSubscriptions(fixture).map(({ intent }) => intent)).toEqual(['CREATE']);
    await fixture.clock.advance(30_000);
    expect(ofSubscriptions(fixture).map(({ intent }) => intent)).toEqual(['CREATE', 'CREATE']);
  });

  it('given an answer, then nothing is sent again', async () => {
    const fixture = await opened();
    await start(fixture, 'waits-for-message', '{"order":"a"}');
    await fixture.clock.advance(120_000);
    expect(await positionsOf(fixture, 'CREATING')).toHaveLength(1);
    const creates = (await fixture.records()).filter(
      ({ valueType, intent }) => valueType === 'MESSAGE_SUBSCRIPTION' && intent === 'CREATE',
    );
    expect(creates).toHaveLength(1);
  });
});

describe('the settings of the checks', () => {
  it('say how often it is looked for outdated messages, and how many go at a time', async () => {
    const checks = { ...DEFAULT_CHECKS, messageExpiryPeriodMs: 5_000, messagesPerExpiryCheck: 2 };
    const fixture = await PartitionFixture.open({ checks });
    for (const key of ['a', 'b', 'c']) await publish(fixture, key, 1_000);

    await fixture.clock.advance(4_900);
    const before = fixture.partition.engine.state.messages.table.size;
    await fixture.clock.advance(200);

    expect(before).toBe(3);
    expect(fixture.partition.engine.state.messages.table.size).toBe(0);
    const batches = (await fixture.records()).filter(({ intent }) => intent === 'EXPIRE');
    expect(batches.map(({ value }) => 'messageKeys' in value && value.messageKeys.length)).toEqual([2, 1]);
  });

  it('say how often it is looked for jobs whose time is up', async () => {
    const fixture = await PartitionFixture.open({
      checks: { ...DEFAULT_CHECKS, jobTimeoutPeriodMs: 60_000 },
    });
    await fixture.deploy();
    await fixture.create();
    await fixture.send('JOB_BATCH', 'ACTIVATE', NO_KEY, {
      type: 'charge',
      timeout: 10,
      maxJobsToActivate: 1,
    });
    const timeOuts = async () =>
      (await fixture.records()).filter(({ intent }) => intent === 'TIMED_OUT').length;

    await fixture.clock.advance(59_000);
    expect(await timeOuts()).toBe(0);
    await fixture.clock.advance(2_000);
    expect(await timeOuts()).toBe(1);
  });
});
