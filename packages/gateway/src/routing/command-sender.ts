/**
 * Sends commands to the leaders of partitions (spec 01 §3).
 * Invariant: a command that may already be on a log is never sent again. It is retried only after an outcome that proves that it
 * was not written, and never after a timeout.
 */
import {
  type Bus,
  type CommandIntentOf,
  type CommandOutcome,
  type Key,
  type RejectionType,
  type ResponseRecord,
  type Runtime,
  type ValueOf,
  type ValueType,
} from '@grevy/protocol';
import { leaderLost, NO_KEY, partitionOfKey, routingKeyOfStart, senderOfCommand } from '@grevy/protocol';
import type { Caller } from '../caller.js';
import {
  allPartitionsFailed,
  clientGone,
  failed,
  noAnswerWithin,
  noTopologyForCreate,
  noTopologyForMessage,
  partitionNotFound,
  rejected,
  unexpected,
} from '../errors.js';
import { type GivenKey, givenKeyText, partitionOfGivenKey } from '../given-key.js';
import type { GrpcError } from '../grpc/status.js';
import { DISTRIBUTION_WAIT_MS, FIRST_RESEND_PAUSE_MS, MAX_RESEND_PAUSE_MS } from '../limits.js';
import { type GatewayObserver, type UnsentReason, requestTypeOf } from '../observer.js';
import type { Tenants } from '../tenants.js';
import { type Partitions, type RoutingTable, eligiblePartitionsFrom, mayExist } from './partitions.js';
import { FIRST_PARTITION, RoundRobin } from './round-robin.js';
import type { RefusedCommand } from './backpressure-queue.js';
import { StartTurns } from './start-turns.js';
import { ANY_PARTITION, type Flow, WaitingCommands } from './waiting-commands.js';

/** A command without its target partition. */
export interface RecordCommand<V extends ValueType> {
  readonly valueType: V;
  readonly intent: CommandIntentOf<V>;
  readonly key: Key;
  readonly value: ValueOf<V>;
  readonly operationReference?: bigint | undefined;
}

/** A command for an entity whose key the client has supplied. */
export interface KeyedCommand<V extends ValueType> {
  readonly valueType: V;
  readonly intent: CommandIntentOf<V>;
  /** `none` if the key only selects the partition. By default it becomes the record's key. */
  readonly keyOfRecord?: 'entity' | 'none';
  readonly operationReference?: bigint | undefined;
  valueFor(key: Key): ValueOf<V>;
  /** Returns the engine's rejection message for a key that belongs to no entity. */
  unknownKey(keyText: string): string;
  /** The rejection type for a key that no entity has; NOT_FOUND by default. */
  readonly unknownKeyRejection?: RejectionType;
}

/** The response record of a command with this value type. */
export type AnswerOf<V extends ValueType> = Extract<ResponseRecord, { readonly valueType: V }>;

type CreationTarget = Pick<
  ValueOf<'PROCESS_INSTANCE_CREATION'>,
  'tenantId' | 'bpmnProcessId' | 'processDefinitionKey' | 'businessId' | 'idempotencyHash'
>;

export class CommandSender {
  readonly #decisionsAndSignals = new RoundRobin();
  readonly #creations: StartTurns;
  readonly #waiting: WaitingCommands;

  constructor(
    private readonly bus: Bus,
    private readonly partitions: Partitions,
    private readonly tenants: Tenants,
    private readonly requestTimeoutMs: number,
    private readonly runtime: Runtime,
    private readonly observer?: GatewayObserver,
  ) {
    this.#creations = new StartTurns(runtime);
    this.#waiting = new WaitingCommands(bus, requestTimeoutMs, runtime);
  }

  /** Wakes all commands that are waiting for a leader or for capacity. */
  close(): void {
    this.#waiting.close();
  }

  /**
   * Sends to the partition that the key names.
   * @throws GrpcError if the command fails or is rejected; also for a key that no entity can have.
   */
  sendByKey<V extends ValueType>(
    command: KeyedCommand<V>,
    key: GivenKey,
    caller: Caller,
  ): Promise<AnswerOf<V>> {
    if (typeof key !== 'bigint' && key !== NO_KEY) {
      const { valueType, intent, operationReference } = command;
      const recordKey = command.keyOfRecord === 'none' ? NO_KEY : key;
      return this.sendTo(
        partitionOfKey(key),
        { valueType, intent, key: recordKey, value: command.valueFor(key), operationReference },
        caller,
      );
    }
    return this.#rejectUnknownKey(command, key, caller);
  }

  /**
   * Rejects a command whose key is out of range, so that no entity can have it. It first checks that the key's partition exists,
   * and then gives the same rejection as the engine gives for an unknown key.
   */
  async #rejectUnknownKey<V extends ValueType>(
    command: KeyedCommand<V>,
    key: GivenKey,
    caller: Caller,
  ): Promise<never> {
    const hasPartitionBits = typeof key !== 'bigint' || BigInt.asIntN(64, key) === key;
    if (hasPartitionBits) await this.#leaderOf(partitionOfGivenKey(key), command, this.#deadline(), caller);
    const { intent, unknownKeyRejection: rejectionType = 'NOT_FOUND' } = command;
    throw rejected({ intent, rejectionType, reason: command.unknownKey(givenKeyText(key)) });
  }

  /**
   * Sends a command to the leader of a partition. It retries until the request timeout while there is no leader or the leader has
   * changed, and briefly while the partition is busy.
   * @throws GrpcError if the command fails or is rejected
   */
  async sendTo<V extends ValueType>(
    partitionId: number,
    command: RecordCommand<V>,
    caller: Caller,
  ): Promise<AnswerOf<V>> {
    const deadline = this.#deadline();
    let refused: RefusedCommand | undefined;
    let pauseMs = FIRST_RESEND_PAUSE_MS;
    for (;;) {
      if (this.partitions.current()?.hasLeader(partitionId) !== true) {
        await this.#leaderOf(partitionId, command, deadline, caller);
      }
      const sentMs = this.runtime.monotonicMs();
      const restMs = Math.max(1, deadline - sentMs);
      const outcome = await this.#attempt(partitionId, command, caller, restMs);
      this.#ended(partitionId, command, outcome, caller);
      if (isUnhandled(outcome)) {
        await this.#leaderChange(deadline, caller, pauseMs);
        pauseMs = Math.min(2 * pauseMs, MAX_RESEND_PAUSE_MS);
      } else {
        if (mayHaveCapacitySoon(outcome)) {
          refused ??= this.#waiting.queueFor(partitionId, command).refused();
          if ((await refused.waitForCapacity(this.runtime.monotonicMs() - sentMs)) && !caller.gone) continue;
        }
        return answerOf(command.valueType, this.#explained(partitionId, outcome), this.requestTimeoutMs);
      }
    }
  }

  /**
   * Sends a command to each partition in turn, with partition 1 last, so that all have applied it once partition 1 has.
   * @throws GrpcError if the command fails or is rejected on any partition
   */
  async sendToEveryPartition<V extends ValueType>(command: RecordCommand<V>, caller: Caller): Promise<void> {
    await this.#leaderOf(FIRST_PARTITION, command, this.#deadline(), caller);
    const ids = this.partitions.current()?.ids ?? [FIRST_PARTITION];
    for (const id of [...ids].reverse()) await this.sendTo(id, command, caller);
  }

  /**
   * Returns the partition that owns a correlation key.
   * @throws GrpcError if the number of partitions stays unknown until the request timeout
   */
  async partitionOfMessage(correlationKey: string, caller: Caller): Promise<number> {
    const table = this.partitions.lastKnown() ?? (await this.#tableBy(this.#deadline(), caller));
    if (table === undefined) throw noTopologyForMessage(correlationKey);
    return table.ownerOf(correlationKey);
  }

  /** Returns the next partition, round-robin, for a command that any partition can handle, such as a decision or a signal. */
  async nextPartition(caller: Caller): Promise<number> {
    const deadline = this.#deadline();
    for (;;) {
      const table = this.partitions.current();
      if (table !== undefined) return this.#decisionsAndSignals.next(table.forRequests);
      await this.#leaderChange(deadline, caller);
    }
  }

  /**
   * Returns the error with which `create` would fail immediately because of overload, if any. A caller can check this first, to
   * avoid parsing the variables in vain.
   */
  rejectionOfCreation(value: CreationTarget): GrpcError | undefined {
    const routingKey = routingKeyOfStart(value);
    const owner = routingKey === undefined ? undefined : this.partitions.current()?.ownerOf(routingKey);
    return this.#waiting
      .find(owner ?? ANY_PARTITION, { valueType: 'PROCESS_INSTANCE_CREATION', value })
      ?.rejection();
  }

  /**
   * Creates a process instance on the next partition that accepts the command, and waits if all are busy or leaderless. With a
   * business id or an idempotency key, only the partition that owns it is tried. `answer` is the value type of the response.
   * @throws GrpcError if the command is rejected, times out, or every partition refuses it
   */
  async create<V extends ValueType>(
    answer: V,
    command: RecordCommand<'PROCESS_INSTANCE_CREATION'>,
    caller: Caller,
    timeoutMs = this.requestTimeoutMs,
  ): Promise<AnswerOf<V>> {
    const deadline = this.#deadline();
    let refused: RefusedCommand | undefined;
    let pauseMs = FIRST_RESEND_PAUSE_MS;
    for (;;) {
      const table = this.partitions.current() ?? (await this.#tableBy(deadline, caller));
      if (table === undefined) {
        this.#notSent(NO_PARTITION, command, 'NO_TOPOLOGY');
        throw noTopologyForCreate();
      }
      const attempts: Failed[] = [];
      const routingKey = routingKeyOfStart(command.value);
      const owner = routingKey === undefined ? undefined : table.ownerOf(routingKey);
      const target = owner ?? ANY_PARTITION;
      const turn = refused === undefined ? this.#waiting.find(target, command)?.join() : undefined;
      if (turn !== undefined) {
        refused = await turn;
        if (caller.gone) throw clientGone();
        continue;
      }
      const { forRequests } = table;
      const candidates =
        owner === undefined
          ? eligiblePartitionsFrom(forRequests, this.#creations.next(forRequests))
          : [owner];
      const sentMs = this.runtime.monotonicMs();
      for (const partitionId of candidates) {
        let outcome = await this.#attempt(partitionId, command, caller, timeoutMs);
        this.#ended(partitionId, command, outcome, caller);
        if (answer === 'PROCESS_INSTANCE_CREATION') this.#creations.took(this.runtime.monotonicMs() - sentMs);
        if (owner !== undefined) {
          outcome = await this.#retryUntilDistributed(owner, outcome, command, caller, timeoutMs);
        } else if (mayNotKnowYet(outcome, partitionId) && table.hasLeader(FIRST_PARTITION)) {
          outcome = await this.#attempt(FIRST_PARTITION, command, caller, timeoutMs);
          this.#ended(FIRST_PARTITION, command, outcome, caller);
        }
        if (!isUnhandled(outcome) && !isExhausted(outcome))
          return answerOf(answer, this.#explained(partitionId, outcome), timeoutMs);
        attempts.push(outcome);
      }
      if (attempts.some(mayHaveCapacitySoon)) {
        refused ??= this.#waiting
          .queueFor(target, command)
          .refused(allPartitionsFailed(attempts.map(failed)));
        if ((await refused.waitForCapacity(this.runtime.monotonicMs() - sentMs)) && !caller.gone) continue;
      } else if (attempts.every(isUnhandled) && !caller.gone && this.runtime.monotonicMs() < deadline) {
        // No partition had a leader, so wait for the failover and try again.
        await this.#waiting.leaderChange(Math.min(deadline - this.runtime.monotonicMs(), pauseMs));
        pauseMs = Math.min(2 * pauseMs, MAX_RESEND_PAUSE_MS);
        continue;
      }
      throw allPartitionsFailed(attempts.map(failed));
    }
  }

  /** Resends a creation command for a limited time while its partition has not received the process's deployment yet. */
  async #retryUntilDistributed(
    partitionId: number,
    first: CommandOutcome,
    command: RecordCommand<'PROCESS_INSTANCE_CREATION'>,
    caller: Caller,
    timeoutMs: number,
  ): Promise<CommandOutcome> {
    const deadline = this.runtime.monotonicMs() + Math.min(DISTRIBUTION_WAIT_MS, timeoutMs / 2);
    let outcome = first;
    for (let pauseMs = FIRST_RESEND_PAUSE_MS; mayNotKnowYet(outcome, partitionId); pauseMs *= 2) {
      const restMs = deadline - this.runtime.monotonicMs();
      if (restMs <= 0) break;
      await this.#waiting.leaderChange(Math.min(pauseMs, restMs));
      if (caller.gone) break;
      outcome = await this.#attempt(partitionId, command, caller, timeoutMs);
      this.#ended(partitionId, command, outcome, caller);
    }
    return outcome;
  }

  /**
   * Sends a command once, and the caller must pass the outcome to `#ended`. This method does not do so itself, because awaiting
   * the outcome here would add a promise to every command.
   */
  #attempt<V extends ValueType>(
    partitionId: number,
    { valueType, intent, key, value, operationReference }: RecordCommand<V>,
    caller: Caller,
    timeoutMs: number,
  ): Promise<CommandOutcome> {
    const authorizedTenants = this.tenants.authorizedFor(caller.access);
    const sender = senderOfCommand(caller.access, valueType, intent);
    const request = {
      partitionId,
      valueType,
      intent,
      key,
      value,
      authorizedTenants,
      operationReference,
      sender,
    };
    const isRejecting = this.#waiting.isRejecting(partitionId, request);
    return this.bus.send(isRejecting ? { ...request, isGatewayRejecting: true } : request, timeoutMs);
  }

  #ended(partitionId: number, command: Flow, outcome: CommandOutcome, caller: Caller): void {
    if (outcome.kind !== 'failed') this.#waiting.answered(partitionId, command);
    if (outcome.kind === 'accepted' && outcome.position !== undefined) {
      caller.answered?.(partitionId, outcome.position);
    }
  }

  /**
   * Names the cause of a timeout whose leader is gone. Clients repeat a call that has exceeded its deadline, although this one may
   * be on the log.
   */
  #explained(partitionId: number, outcome: CommandOutcome): CommandOutcome {
    const isTimeout = outcome.kind === 'failed' && outcome.code === 'TIMEOUT';
    return isTimeout && this.partitions.current()?.hasLeader(partitionId) !== true
      ? leaderLost(partitionId)
      : outcome;
  }

  /** Waits until the gateway, which may be starting, hears a broker. Returns undefined after the deadline, or if the caller has gone. */
  async #tableBy(deadline: number, caller: Caller): Promise<RoutingTable | undefined> {
    while (!caller.gone) {
      const table = this.partitions.current();
      const restMs = deadline - this.runtime.monotonicMs();
      if (table !== undefined || restMs <= 0) return table;
      await this.#waiting.leaderChange(restMs);
    }
    return undefined;
  }

  /** Waits until the partition has a leader. */
  async #leaderOf(
    partitionId: number,
    command: CommandKind,
    deadline: number,
    caller: Caller,
  ): Promise<void> {
    for (;;) {
      const table = this.partitions.current();
      if (table !== undefined) {
        if (!table.ids.includes(partitionId)) {
          this.#notSent(partitionId, command, 'PARTITION_NOT_FOUND');
          throw partitionNotFound(partitionId, mayExist(partitionId, table));
        }
        if (table.hasLeader(partitionId)) return;
      }
      await this.#leaderChange(deadline, caller).catch((error: unknown) => {
        this.#notSent(partitionId, command, 'TIMEOUT');
        throw error;
      });
    }
  }

  #notSent(partitionId: number, { valueType, intent }: CommandKind, reason: UnsentReason): void {
    this.observer?.commandNotSent(partitionId, requestTypeOf(valueType, intent), reason);
  }

  #deadline(): number {
    return this.runtime.monotonicMs() + this.requestTimeoutMs;
  }

  /**
   * Waits for a topology change, or at most `maxMs`.
   * @throws GrpcError if the deadline passes meanwhile
   */
  async #leaderChange(deadline: number, caller: Caller, maxMs = Infinity): Promise<void> {
    const restMs = deadline - this.runtime.monotonicMs();
    if (restMs > 0) await this.#waiting.leaderChange(Math.min(restMs, maxMs));
    if (caller.gone || this.runtime.monotonicMs() >= deadline) throw noAnswerWithin(this.requestTimeoutMs);
  }
}

/** The kind of a command, regardless of its value. */
interface CommandKind {
  readonly valueType: ValueType;
  readonly intent: string;
}

/** The partition id that metrics get when no partition has been chosen yet. */
const NO_PARTITION = 0;

type Failed = Extract<CommandOutcome, { readonly kind: 'failed' }>;

/** Whether the command certainly reached no engine, so that it may be sent again. */
function isUnhandled(outcome: CommandOutcome): outcome is Failed {
  return (
    outcome.kind === 'failed' && (outcome.code === 'PARTITION_LEADER_MISMATCH' || outcome.code === 'NOT_SENT')
  );
}

/**
 * Whether a NOT_FOUND rejection might be temporary, because a new deployment has not reached this partition yet. That cannot
 * happen on partition 1, which gets every deployment first.
 */
function mayNotKnowYet(outcome: CommandOutcome, partitionId: number): boolean {
  return (
    outcome.kind === 'rejected' && outcome.rejectionType === 'NOT_FOUND' && partitionId !== FIRST_PARTITION
  );
}

function isExhausted(outcome: CommandOutcome): outcome is Failed {
  return outcome.kind === 'failed' && outcome.code === 'RESOURCE_EXHAUSTED';
}

function mayHaveCapacitySoon(outcome: CommandOutcome): boolean {
  return isExhausted(outcome) && outcome.isFinal !== true;
}

/**
 * Returns the response record of an outcome.
 * @throws GrpcError if the command failed or was rejected, or the record has another value type
 */
function answerOf<V extends ValueType>(
  valueType: V,
  outcome: CommandOutcome,
  timeoutMs: number,
): AnswerOf<V> {
  if (outcome.kind === 'rejected') throw rejected(outcome);
  if (outcome.kind === 'failed') {
    throw outcome.code === 'TIMEOUT' ? noAnswerWithin(timeoutMs) : failed(outcome);
  }
  if (hasValueType(outcome.record, valueType)) return outcome.record;
  throw unexpected(`Expected a response of type ${valueType}, but got ${outcome.record.valueType}`);
}

function hasValueType<V extends ValueType>(record: ResponseRecord, valueType: V): record is AnswerOf<V> {
  return record.valueType === valueType;
}
