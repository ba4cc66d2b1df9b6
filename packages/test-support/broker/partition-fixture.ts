// A partition over a log that a test controls, and the commands that tests send it.
import { DEFAULT_LIMITS, NO_JOB_STREAMS, type EngineLimits, type StateSettings } from '@grevy/engine';
import { VolatileLog, type Leadership, type LogCursor } from '@grevy/log';
import {
  decodeRecords,
  DEFAULT_TENANT_ID,
  EMPTY_DOCUMENT,
  NO_KEY,
  VALUE_TYPES,
  type AnyRecord,
  type CommandIntentOf,
  type CommandOutcome,
  type CommandRequest,
  type InputOf,
  type Key,
  type ValueType,
} from '@grevy/protocol';
import type { Checkpoints } from '@grevy/store';
import type { CheckSettings } from '../../broker/src/core/check-settings.js';
import type { EngineException } from '../../broker/src/core/turn.js';
import { PollSubscriptions } from '../../broker/src/poll-subscriptions.js';
import { Partition, type PartitionOptions } from '../../broker/src/partition/partition.js';
import { PartitionFollower } from '../../broker/src/partition/partition-follower.js';
import { ManualClock } from './manual-clock.js';

export const MODEL = `<?xml version="1.0" encoding="UTF-8"?>
<bpmn:definitions xmlns:bpmn="http://www.omg.org/spec/BPMN/20100524/MODEL"
  xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" targetNamespace="http://grevy.test">
  <bpmn:process id="order" isExecutable="true">
    <bpmn:startEvent id="start" />
    <bpmn:serviceTask id="charge">
      <bpmn:extensionElements><zeebe:taskDefinition type="charge" /></bpmn:extensionElements>
    </bpmn:serviceTask>
    <bpmn:endEvent id="end" />
    <bpmn:sequenceFlow id="f1" sourceRef="start" targetRef="charge" />
    <bpmn:sequenceFlow id="f2" sourceRef="charge" targetRef="end" />
  </bpmn:process>
</bpmn:definitions>`;

interface HeldAppend {
  readonly confirm: () => void;
  readonly fail: (error: Error) => void;
}

/** A log whose appends wait until a test lets them go, or fails them. */
export class HeldLog extends VolatileLog {
  #held: HeldAppend[] | undefined;

  constructor(private readonly writing = { isSerial: false }) {
    super({ partitionId: 1 });
  }

  get waitingAppends(): number {
    return this.#held?.length ?? 0;
  }

  hold(): void {
    this.#held = [];
  }

  confirmAll(): void {
    for (const { confirm } of this.#release()) confirm();
  }

  failAll(error: Error): void {
    for (const { fail } of this.#release()) fail(error);
  }

  override async lead(at: LogCursor): Promise<Leadership> {
    const leadership = await super.lead(at);
    if (leadership.kind !== 'leading') return leadership;
    const { writer } = leadership;
    return {
      ...leadership,
      writer: {
        epoch: writer.epoch,
        isSerial: this.writing.isSerial,
        stalledSince: undefined,
        close: () => writer.close(),
        append: (request) => {
          if (this.#held === undefined) return writer.append(request);
          const held = this.#held;
          return new Promise((resolve, reject) => {
            held.push({ confirm: () => resolve(writer.append(request)), fail: reject });
          });
        },
      },
    };
  }

  #release(): readonly HeldAppend[] {
    const held = this.#held ?? [];
    this.#held = undefined;
    return held;
  }
}

export interface FixtureOptions {
  readonly log?: VolatileLog;
  readonly checkpoints?: Checkpoints;
  readonly clock?: ManualClock;
  readonly limits?: Partial<EngineLimits>;
  readonly partitionId?: number;
  readonly partitionCount?: number;
  readonly state?: StateSettings;
  readonly checks?: CheckSettings;
  readonly clusterFeatureLevel?: () => number;
  /** 0 by default: nothing is compacted, so that tests can compare with the whole log. */
  readonly bytesPerCheckpoint?: number;
  readonly lowestExportedPosition?: () => number;
}

export class PartitionFixture {
  readonly failures: unknown[] = [];
  readonly exceptions: EngineException[] = [];
  readonly jobTypes: string[] = [];
  readonly subscriptions = new PollSubscriptions();
  /** Commands for other partitions; nobody gets them. */
  readonly sent: CommandRequest[] = [];
  readonly overdueReceivers: number[] = [];
  isDistributionInterrupted = false;
  catchUpTimeouts = 0;

  static async open(options: FixtureOptions = {}): Promise<PartitionFixture> {
    const fixture = new PartitionFixture(
      options.log ?? new VolatileLog({ partitionId: 1 }),
      options.clock ?? new ManualClock(),
    );
    fixture.#partition = await Partition.open(fixture.#optionsOf(options));
    return fixture;
  }

  /** Another replica, which reads what the partition of this fixture writes. */
  follower(checkpoints: Checkpoints): Promise<PartitionFollower> {
    return PartitionFollower.load(this.#optionsOf({ checkpoints }));
  }

  #partition: Partition | undefined;

  private constructor(
    readonly log: VolatileLog,
    readonly clock: ManualClock,
  ) {}

  get partition(): Partition {
    if (this.#partition === undefined) throw new Error('The partition is not open');
    return this.#partition;
  }

  #optionsOf(options: FixtureOptions): PartitionOptions {
    return {
      environment: {
        partitionId: options.partitionId ?? 1,
        partitionCount: options.partitionCount ?? 1,
        brokerVersion: '8.3.13',
        limits: { ...DEFAULT_LIMITS, ...options.limits },
        jobStreams: NO_JOB_STREAMS,
        zone: 'UTC',
        random: () => 0.5,
      },
      log: this.log,
      leader: { nodeId: 0, member: 'test', version: '8.3.13' },
      checkpoints: options.checkpoints,
      runtime: this.clock,
      pollSubscriptions: this.subscriptions,
      bytesPerCheckpoint: options.bytesPerCheckpoint,
      processing: {
        flowControl: 'none',
        checks: options.checks,
        clusterFeatureLevel: options.clusterFeatureLevel,
      },
      state: options.state,
      lowestExportedPosition: options.lowestExportedPosition ?? (() => 0),
      listener: {
        recovered: () => undefined,
        committed: () => undefined,
        jobsAvailable: (jobType) => this.jobTypes.push(jobType),
        pushJob: () => undefined,
        sendCommand: (command) => this.sent.push(command),
        distributionTimedOut: (receiverId) => this.overdueReceivers.push(receiverId),
        distributionInterrupted: () => (this.isDistributionInterrupted = true),
        catchUpTimedOut: () => (this.catchUpTimeouts += 1),
        checkpointTaken: () => undefined,
        logTrimmed: () => undefined,
        engineFailed: (exception) => this.exceptions.push(exception),
        checkpointFailed: (error) => this.failures.push(error),
        failed: (error) => this.failures.push(error),
      },
    };
  }

  send<V extends ValueType>(
    valueType: V,
    intent: CommandIntentOf<V>,
    key: Key,
    input: InputOf<V>,
  ): Promise<CommandOutcome> {
    const schema = VALUE_TYPES[valueType].value as { create(input: InputOf<V>): AnyRecord['value'] };
    return new Promise((resolve) => {
      this.partition.submit(
        {
          partitionId: 1,
          valueType,
          intent,
          key,
          value: schema.create(input),
          authorizedTenants: [DEFAULT_TENANT_ID],
        } as CommandRequest,
        resolve,
      );
    });
  }

  deploy(): Promise<CommandOutcome> {
    const resources = [{ resourceName: 'order.bpmn', resource: new TextEncoder().encode(MODEL) }];
    return this.send('DEPLOYMENT', 'CREATE', NO_KEY, { resources });
  }

  create(variables: string = EMPTY_DOCUMENT): Promise<CommandOutcome> {
    const document = variables as typeof EMPTY_DOCUMENT;
    return this.send('PROCESS_INSTANCE_CREATION', 'CREATE', NO_KEY, {
      bpmnProcessId: 'order',
      variables: document,
    });
  }

  /** Everything that is durable now. */
  async records(): Promise<AnyRecord[]> {
    const records: AnyRecord[] = [];
    const { end } = this.log;
    const start = await this.log.find('start');
    if (start.entry === end.entry) return records;
    for await (const { payload, cursor } of this.log.follow(start, new AbortController().signal)) {
      for (const record of decodeRecords(payload)) records.push(record);
      if (cursor.entry >= end.entry) break;
    }
    return records;
  }
}
