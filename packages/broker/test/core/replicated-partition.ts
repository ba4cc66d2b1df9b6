// A leading core, a log, and a follower that applies the log batch by batch. The leader can be lost at any moment: some of
// the batches that it had in flight are on the log, the others never will be, and the follower takes over.
import { isDeepStrictEqual } from 'node:util';
import {
  DEFAULT_LIMITS,
  Engine,
  EngineState,
  NO_JOB_STREAMS,
  type EngineResponse,
  type EngineSettings,
} from '@grevy/engine';
import {
  decodeRecords,
  DEFAULT_TENANT_ID,
  EMPTY_DOCUMENT,
  NO_KEY,
  VALUE_TYPES,
  type AnyRecord,
  type CommandIntentOf,
  type CommandRequest,
  type InputOf,
  type Key,
  type ValueType,
} from '@grevy/protocol';
import type { ClientPartition } from '@grevy/test-support/engine/client-cluster';
import type { Roll } from '@grevy/test-support/engine/random-client';
import type { Moment } from '../../src/core/moment.js';
import type { PartitionCore } from '../../src/core/partition-core.js';
import { encodeRecords } from '@grevy/log';
import { olderLog } from '@grevy/test-support/engine/older-log';
import { Replay } from '../../src/core/replay.js';
import type { TurnResult } from '../../src/core/turn.js';
import { TURN_MS } from '../../src/limits.js';

/** More than any of the tests' clients needs: who gets there goes in circles. */
const MAX_TURNS = 20_000;
const MAX_IN_FLIGHT = 3;

export interface ReplicatedPartitionOptions {
  readonly partitionId: number;
  readonly partitionCount: number;
  readonly clusterFeatureLevel: number;
  readonly maxBatchBytes?: number;
  /** Those of the broker that starts a replica now. */
  settings?(): Partial<EngineSettings>;
  roll: Roll;
  now(): Moment;
  send(command: CommandRequest): void;
}

interface Appended {
  readonly turn: TurnResult;
  /** The leader's state behind it. */
  readonly state: unknown;
}

export class ReplicatedPartition implements ClientPartition {
  /** Positions at which follower and leader differed. */
  readonly differences: number[] = [];
  failovers = 0;
  /** Requests that were sent again because no log has them. */
  notSent = 0;
  clusterFeatureLevel: number;
  readonly #log: { readonly firstPosition: number; readonly payload: Uint8Array }[] = [];
  #follower: Replay;
  #leader: PartitionCore;
  #inFlight: Appended[] = [];
  #durablePosition = 0;
  #turnsUntilLoss = Infinity;
  readonly #waiting = new Map<number, CommandRequest>();
  #lastReference = 0n;
  #answer: EngineResponse | undefined;

  constructor(private readonly options: ReplicatedPartitionOptions) {
    this.clusterFeatureLevel = options.clusterFeatureLevel;
    this.#leader = this.#lead(this.#newReplay());
    this.#follower = this.#newReplay();
  }

  /** The client reads the source's types, the broker the built ones. */
  get state(): ClientPartition['state'] {
    return this.#leader.engine.state as unknown as ClientPartition['state'];
  }

  get followerState(): EngineState {
    return this.#follower.engine.state;
  }

  /** Everything on the log. */
  get records(): readonly AnyRecord[] {
    return this.#log.flatMap(({ payload }) => decodeRecords(payload));
  }

  get batchCount(): number {
    return this.#log.length;
  }

  get largestBatchBytes(): number {
    return Math.max(...this.#log.map(({ payload }) => payload.length));
  }

  /** Commands that clients have sent, each with an operation reference of its own. */
  get sentReferences(): readonly bigint[] {
    return Array.from({ length: Number(this.#lastReference) }, (_, index) => BigInt(index + 1));
  }

  send<V extends ValueType>(valueType: V, intent: CommandIntentOf<V>, key: Key, input: InputOf<V>) {
    const schema = VALUE_TYPES[valueType].value as { create(input: InputOf<V>): AnyRecord['value'] };
    this.#lastReference += 1n;
    this.#answer = undefined;
    this.#offer({
      partitionId: this.options.partitionId,
      valueType,
      intent,
      key,
      value: schema.create(input),
      authorizedTenants: [DEFAULT_TENANT_ID],
      operationReference: this.#lastReference,
    } as CommandRequest);
    this.work();
    return this.#answer;
  }

  deploy(resources: readonly { readonly resourceName: string; readonly resource: Uint8Array }[]) {
    return this.send('DEPLOYMENT', 'CREATE', NO_KEY, { resources });
  }

  create(bpmnProcessId: string, variables: string = EMPTY_DOCUMENT) {
    const document = variables as typeof EMPTY_DOCUMENT;
    return this.send('PROCESS_INSTANCE_CREATION', 'CREATE', NO_KEY, { bpmnProcessId, variables: document });
  }

  receive(command: CommandRequest): void {
    this.#leader.receive([command as never], this.options.now());
  }

  ban(processInstanceKey: Key): void {
    this.#leader.ban(processInstanceKey);
  }

  pause(): void {
    this.#leader.pause();
  }

  resume(): void {
    this.#leader.resume();
  }

  /** All replicas lose the batches from this one on, although they were confirmed. */
  loseLogFrom(batchIndex: number): void {
    this.#log.length = batchIndex;
    this.#follower = this.#newReplay();
    for (const batch of this.#log) this.#follower.apply(batch);
    this.#durablePosition = this.#follower.position;
    this.loseLeader();
  }

  /** Goes on as if a release with this feature level had written the log so far. */
  restartOnLogOf(featureLevel: number): void {
    const payload = encodeRecords(olderLog(this.records, featureLevel));
    this.#log.splice(0, Infinity, { firstPosition: 1, payload });
    this.loseLogFrom(1);
  }

  /** The leader will be lost after so many turns. */
  loseLeaderAfter(turns: number): void {
    this.#turnsUntilLoss = turns;
  }

  /** Runs turns while there is something to do. */
  work(): void {
    const { now, roll } = this.options;
    for (let turns = 0; this.#leader.dueInMs(now()) === 0; turns += 1) {
      if (turns > MAX_TURNS) throw new Error('The partition does not come to rest');
      // Many turns end before everything is processed, so that commands wait on the log.
      const turn = this.#leader.turn(now(), () => (roll(3) === 0 ? TURN_MS : 0));
      this.#inFlight.push({ turn, state: this.#leaderState() });
      this.#turnsUntilLoss -= 1;
      if (this.#turnsUntilLoss <= 0) this.loseLeader();
      else if (this.#inFlight.length >= MAX_IN_FLIGHT || roll(2) === 0) this.#confirm(this.#inFlight.length);
    }
    this.#confirm(this.#inFlight.length);
  }

  #offer(request: CommandRequest): void {
    const offer = this.#leader.offer(request, this.options.now().monotonicMs);
    if (offer.kind === 'failed') throw new Error(offer.message);
    this.#waiting.set(offer.requestId, request);
  }

  #confirm(count: number): void {
    this.#append(count);
    for (const turn of this.#leader.committed(this.#durablePosition, this.options.now().monotonicMs)) {
      for (const response of turn.responses) {
        this.#waiting.delete(response.requestId);
        this.#answer = response;
      }
      for (const task of turn.postCommitTasks) {
        if (task.kind === 'send-command') this.options.send(task.command);
      }
    }
  }

  /** The oldest batches in flight are on the log: the follower gets them. */
  #append(count: number): void {
    for (const { turn, state } of this.#inFlight.splice(0, count)) {
      if (turn.recordCount === 0) continue;
      const batch = { firstPosition: turn.firstPosition, payload: turn.payload.slice() };
      this.#log.push(batch);
      this.#follower.apply(batch);
      this.#durablePosition = this.#follower.position;
      if (!isDeepStrictEqual(stateOf(this.#follower.engine), state)) {
        this.differences.push(this.#durablePosition);
      }
    }
  }

  loseLeader(): void {
    this.#turnsUntilLoss = Infinity;
    this.failovers += 1;
    this.#append(this.options.roll(this.#inFlight.length + 1));
    this.#inFlight = [];
    const whatIsKnown = this.#leader.end(this.#durablePosition);
    const unanswered = [...this.#waiting];
    this.#waiting.clear();
    this.#leader = this.#lead(this.#follower);
    this.#follower = this.#newReplay();
    for (const batch of this.#log) this.#follower.apply(batch);
    for (const [requestId, request] of unanswered) {
      if (whatIsKnown(requestId).code !== 'NOT_SENT') continue;
      this.notSent += 1;
      this.#offer(request);
    }
  }

  #lead(replay: Replay): PartitionCore {
    const clusterFeatureLevel = () => this.clusterFeatureLevel;
    return replay.becomeLeader({ flowControl: 'none', clusterFeatureLevel }, this.options.now());
  }

  #leaderState(): unknown {
    return stateOf(this.#leader.engine);
  }

  #newReplay(): Replay {
    const { partitionId, partitionCount, maxBatchBytes = DEFAULT_LIMITS.maxBatchBytes } = this.options;
    return new Replay(
      new Engine(new EngineState(partitionId), {
        partitionId,
        partitionCount,
        brokerVersion: '8.3.13',
        limits: { ...DEFAULT_LIMITS, maxCommandsInBatch: 12, maxBatchBytes },
        isClockAdjustable: true,
        jobStreams: NO_JOB_STREAMS,
        zone: 'UTC',
        random: () => 0.5,
        systemTimeMs: () => this.options.now().nowMs,
        ...this.options.settings?.(),
      }),
    );
  }
}

function stateOf({ state }: Engine): unknown {
  return { keys: state.keys.counter, tables: state.tables.dump() };
}
