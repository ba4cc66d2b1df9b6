// What goes into the core of a partition, one call after the other: no log, no clock, no promise.
import { DEFAULT_LIMITS, Engine, EngineState, NO_JOB_STREAMS } from '@grevy/engine';
import {
  decodeRecords,
  DEFAULT_TENANT_ID,
  EMPTY_DOCUMENT,
  makeKey,
  NO_KEY,
  VALUE_TYPES,
  type AnyRecord,
  type CommandRequest,
} from '@grevy/protocol';
import { expect, it } from 'vitest';
import type { CoreSettings } from '../../src/core/core-settings.js';
import type { PartitionCore } from '../../src/core/partition-core.js';
import { Replay } from '../../src/core/replay.js';
import type { TurnResult } from '../../src/core/turn.js';
import { MODEL } from '@grevy/test-support/broker/partition-fixture';

const AT = { nowMs: 1_700_000_000_000, monotonicMs: 0 };
const common = { partitionId: 1, key: NO_KEY, authorizedTenants: [DEFAULT_TENANT_ID] };

const DEPLOY: CommandRequest<'DEPLOYMENT'> = {
  ...common,
  valueType: 'DEPLOYMENT',
  intent: 'CREATE',
  value: VALUE_TYPES.DEPLOYMENT.value.create({
    resources: [{ resourceName: 'a.bpmn', resource: Buffer.from(MODEL) }],
  }),
};
const CREATE: CommandRequest<'PROCESS_INSTANCE_CREATION'> = {
  ...common,
  valueType: 'PROCESS_INSTANCE_CREATION',
  intent: 'CREATE',
  value: VALUE_TYPES.PROCESS_INSTANCE_CREATION.value.create({
    bpmnProcessId: 'order',
    variables: EMPTY_DOCUMENT,
  }),
};

function coreWith(settings: CoreSettings = { flowControl: 'none' }): PartitionCore {
  const engine = new Engine(new EngineState(1), {
    partitionId: 1,
    partitionCount: 1,
    brokerVersion: '8.3.13',
    limits: DEFAULT_LIMITS,
    jobStreams: NO_JOB_STREAMS,
    zone: 'UTC',
    random: () => 0.5,
  });
  return new Replay(engine).becomeLeader(settings, AT);
}

function recordsOf({ payload }: TurnResult): readonly AnyRecord[] {
  return decodeRecords(payload);
}

const intentsOf = (turn: TurnResult): readonly string[] =>
  recordsOf(turn).map(({ valueType, intent }) => `${valueType} ${intent}`);
const responsesOf = (turns: readonly TurnResult[]): readonly string[] =>
  turns.flatMap(({ responses }) => responses.map(({ kind }) => kind));

it('given batches that the log confirms one by one, then each answer leaves with its own', () => {
  const core = coreWith();
  core.offer(DEPLOY, 0);
  const first = core.turn(AT, () => 0);
  core.offer(CREATE, 0);
  const second = core.turn(AT, () => 0);

  expect(second.firstPosition).toBe(first.firstPosition + first.recordCount);
  expect(core.committed(second.firstPosition - 2, 0)).toEqual([]);
  expect(core.committed(second.firstPosition - 1, 0)).toEqual([first]);
  expect(core.committed(core.lastPosition, 0)).toEqual([second]);
});

it('given a pause, then commands get a place on the log, and are processed when it ends', () => {
  const core = coreWith();
  core.pause();
  core.offer(DEPLOY, 0);

  expect(intentsOf(core.turn(AT, () => 0))).toEqual(['DEPLOYMENT CREATE']);
  expect(core.dueInMs(AT)).toBeUndefined();
  expect(core.lastProcessedPosition).toBe(0);

  core.resume();
  expect(core.dueInMs(AT)).toBe(0);
  core.turn(AT, () => 0);
  expect(responsesOf(core.committed(core.lastPosition, 0))).toEqual(['accepted']);
});

it('given no disk space, then clients are refused, and what came before waits', () => {
  const core = coreWith();
  core.offer(DEPLOY, 0);
  core.diskSpace(false);

  expect(core.offer(CREATE, 0)).toEqual({
    kind: 'failed',
    code: 'RESOURCE_EXHAUSTED',
    message: 'Cannot accept requests for partition 1. Broker is out of disk space',
  });
  expect(core.dueInMs(AT)).toBeUndefined();

  core.diskSpace(true);
  expect(core.dueInMs(AT)).toBe(0);
  expect(core.offer(CREATE, 0)).toMatchObject({ kind: 'accepted' });
});

it('given a process instance that is banned, then its jobs cannot be completed', () => {
  const core = coreWith();
  core.offer(DEPLOY, 0);
  core.offer(CREATE, 0);
  const records = recordsOf(core.turn(AT, () => 0));
  const job = records.find(({ valueType, intent }) => valueType === 'JOB' && intent === 'CREATED');
  if (job?.valueType !== 'JOB') throw new Error('Expected a job.');

  core.ban(job.value.processInstanceKey);
  core.offer({ ...common, key: job.key, valueType: 'JOB', intent: 'COMPLETE', value: job.value }, 0);
  const turn = core.turn(AT, () => 0);

  expect(recordsOf(turn)[0]).toMatchObject({ valueType: 'ERROR', intent: 'CREATED' });
  expect(intentsOf(turn)).not.toContain('JOB COMPLETED');
  expect(core.engine.state.bannedInstances.size).toBe(1);
});

it('given commands for the engine alone, then they are processed, and nobody is answered', () => {
  const core = coreWith();
  core.receive([
    { valueType: 'JOB', intent: 'TIME_OUT', key: makeKey(1, 1), value: VALUE_TYPES.JOB.value.create({}) },
  ]);

  const turn = core.turn(AT, () => 0);

  expect(recordsOf(turn).map(({ recordType }) => recordType)).toEqual(['COMMAND', 'COMMAND_REJECTION']);
  expect(turn.responses).toEqual([]);
});

it('given a position that is to be passed over, then its command stays on the log without a result', () => {
  const core = coreWith({ flowControl: 'none', skippedCommands: [1] });
  core.offer(DEPLOY, 0);
  core.offer(CREATE, 0);

  const turn = core.turn(AT, () => 0);

  expect(turn.skippedCommands.map(({ position }) => position)).toEqual([1]);
  expect(turn.processed.map(({ position }) => position)).toEqual([2]);
  expect(intentsOf(turn)).not.toContain('DEPLOYMENT CREATED');
});

it('given a limit, then commands beyond it are refused until one is processed, but not those that end work', () => {
  const core = coreWith({ flowControl: { algorithm: 'fixed', windowed: false, limit: 1 } });
  core.offer(CREATE, 0);

  expect(core.offer(CREATE, 0)).toMatchObject({ code: 'RESOURCE_EXHAUSTED', isFinal: true });
  expect(core.offer(DEPLOY, 0)).toMatchObject({ kind: 'accepted' });
  expect(core.flowControl).toEqual({ inFlight: 2, limit: 1, received: 3, refused: 1 });

  core.turn(AT, () => 0);
  core.committed(core.lastPosition, 1);
  expect(core.offer(CREATE, 1)).toMatchObject({ kind: 'accepted' });
});

it('given a wall clock that stands still, then slow commands lower the limit all the same', () => {
  const core = coreWith({
    flowControl: {
      algorithm: 'aimd',
      windowed: false,
      requestTimeoutMs: 200,
      initialLimit: 100,
      minLimit: 1,
      maxLimit: 1_000,
      backoffRatio: 0.9,
    },
  });
  core.offer(CREATE, 0);

  const later = { ...AT, monotonicMs: 1_000 };
  const turn = core.turn(later, () => 0);
  core.queued(0, later.monotonicMs);
  core.committed(core.lastPosition, later.monotonicMs);
  core.pause();
  core.offer(CREATE, 1_000);
  core.turn(later, () => 0);
  core.resume();
  const muchLater = core.turn({ ...AT, monotonicMs: 2_000 }, () => 0);

  expect(core.flowControl.limit).toBe(90);
  expect([turn, muchLater].map(({ timings }) => timings[0]?.latencyMs)).toEqual([0, 1_000]);
});

it('given a command that no batch has capacity for, then it is refused before it gets a position', () => {
  const core = coreWith();
  const resource = new Uint8Array(DEFAULT_LIMITS.maxBatchBytes);
  const value = VALUE_TYPES.DEPLOYMENT.value.create({ resources: [{ resourceName: 'a.bpmn', resource }] });

  expect(core.offer({ ...DEPLOY, value }, 0)).toMatchObject({ code: 'MALFORMED_REQUEST' });
  expect(core.hasCommands).toBe(false);
});

it('given a core that is closed, then it takes nothing more, and ends what it has', () => {
  const core = coreWith();
  core.offer(DEPLOY, 0);
  core.close();

  expect(core.offer(CREATE, 0)).toEqual({
    kind: 'failed',
    code: 'NOT_SENT',
    message: 'Partition 1 is being closed',
  });
  core.receive([
    { valueType: 'JOB', intent: 'TIME_OUT', key: NO_KEY, value: VALUE_TYPES.JOB.value.create({}) },
  ]);
  expect(core.waitingCommands).toBe(1);
  core.turn(AT, () => 0);
  expect(responsesOf(core.committed(core.lastPosition, 0))).toEqual(['accepted']);
});

it('given a core that ends, then it says of each request whether a log may have it', () => {
  const core = coreWith();
  const request = () => {
    const offer = core.offer(CREATE, 0);
    if (offer.kind === 'failed') throw new Error(offer.message);
    return offer.requestId;
  };
  const appended = request();
  const first = core.turn(AT, () => 0);
  const fenced = request();
  core.turn(AT, () => 0);
  const waiting = request();

  const knownOf = core.end(first.firstPosition + first.recordCount - 1);

  expect([appended, fenced, waiting].map((id) => knownOf(id).code)).toEqual([
    'OUTCOME_UNKNOWN',
    'NOT_SENT',
    'NOT_SENT',
  ]);
  expect(core.committed(core.lastPosition, 0)).toEqual([]);
  expect(core.dueInMs(AT)).toBeUndefined();
  expect(core.offer(CREATE, 0)).toMatchObject({ code: 'NOT_SENT', message: 'Partition 1 has stopped' });
});
