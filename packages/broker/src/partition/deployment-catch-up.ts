/**
 * Holds back requests that use the latest definitions until this partition has received all deployments from partition 1.
 * Otherwise it might start an old version, or accept a start message and start nothing (ADR 120).
 * A partition cannot notice that it was cut off, so it asks partition 1 whether it has missed commands. It then trusts the answer
 * for a lease period. That is safe: if this partition does not acknowledge a deployment, partition 1 waits until the lease has
 * expired before it confirms the deployment to the client.
 */
import type { CommandRequest, Runtime, Timer, ValueType } from '@grevy/protocol';
import { probeTo } from '../core/command-exchange.js';
import type { ReceivedCommand } from '../core/command-queue.js';
import type { PartitionCore } from '../core/partition-core.js';
import {
  CATCH_UP_LEASE_MS,
  CATCH_UP_PROBE_MS,
  CATCH_UP_RENEWAL_MS,
  CATCH_UP_SILENCE_MS,
  DISTRIBUTION_TIMEOUT_MS,
  MAX_WAITING_COMMANDS,
} from '../limits.js';

const DEPLOYMENT_PARTITION_ID = 1;

const USES_DEFINITIONS: ReadonlySet<ValueType> = new Set([
  'PROCESS_INSTANCE_CREATION',
  'DECISION_EVALUATION',
  'MESSAGE',
  'MESSAGE_CORRELATION',
  'SIGNAL',
  'CONDITIONAL_EVALUATION',
]);

export interface CatchUpEvents {
  send(probe: CommandRequest): void;
  /** Called when the catch-up times out. The partition then accepts the held requests although it may lack a deployment. */
  timedOut(): void;
}

/**
 * A running check of whether this partition has missed deployments from partition 1. Requests wait until the check succeeds or
 * times out. A check that has timed out keeps running, so that no new check makes requests wait again while partition 1 is still
 * down.
 */
interface Check {
  /** The sequence number of the last command that partition 1 had sent when it responded; infinite until it responds. */
  awaitedSequence: number;
  /**
   * The time left until the check times out. It is counted down with each probe instead of being read from the clock. So if this
   * process stalls and cannot receive a response, that time does not count.
   */
  remainingMs: number;
  hasRequestedRetransmission: boolean;
  timer?: Timer;
}

export class DeploymentCatchUp {
  readonly #held: (() => void)[] = [];
  #check: Check | undefined;
  #checkedAtMs = -Infinity;
  #isStopped = false;

  constructor(
    private readonly core: Pick<PartitionCore, 'partitionId' | 'hasDiskSpace' | 'acceptedSequenceFrom'>,
    private readonly runtime: Pick<Runtime, 'after' | 'monotonicMs'>,
    private readonly events: CatchUpEvents,
  ) {}

  get isFull(): boolean {
    return this.#held.length >= MAX_WAITING_COMMANDS;
  }

  /**
   * Whether a request must wait while this partition checks that it has not missed a deployment. A check stays valid for a
   * limited time. This method starts the next check shortly before the last one expires, so under steady load no request waits.
   */
  mustWait(valueType: ValueType): boolean {
    if (this.core.partitionId === DEPLOYMENT_PARTITION_ID || !USES_DEFINITIONS.has(valueType)) return false;
    // If the partition is stopped or has no disk space, it will reject the request anyway, so there is no reason to hold it.
    if (this.#isStopped || !this.core.hasDiskSpace) return false;
    const ageMs = this.runtime.monotonicMs() - this.#checkedAtMs;
    if (this.#check === undefined && ageMs >= CATCH_UP_RENEWAL_MS) {
      this.#check = {
        awaitedSequence: Infinity,
        remainingMs: CATCH_UP_SILENCE_MS,
        hasRequestedRetransmission: false,
      };
      this.#probe(this.#check);
    }
    return ageMs >= CATCH_UP_LEASE_MS && this.#check !== undefined && this.#check.remainingMs > 0;
  }

  /** Holds a request until the check ends. Held requests resume in the order of their arrival. */
  hold(resume: () => void): void {
    this.#held.push(resume);
  }

  /**
   * Ends the check if all missed commands of partition 1 have arrived. Call this after the core has received the commands, so
   * that the held requests are queued behind them.
   */
  received(commands: readonly ReceivedCommand[]): void {
    const check = this.#check;
    if (check === undefined) return;
    for (const { delivery } of commands) {
      if (delivery?.kind !== 'acknowledgement' || delivery.fromPartitionId !== DEPLOYMENT_PARTITION_ID)
        continue;
      if (check.awaitedSequence === Infinity) check.remainingMs = DISTRIBUTION_TIMEOUT_MS;
      check.awaitedSequence = Math.min(check.awaitedSequence, delivery.responseSequence);
    }
    if (this.core.acceptedSequenceFrom(DEPLOYMENT_PARTITION_ID) >= check.awaitedSequence) {
      this.#checkedAtMs = this.runtime.monotonicMs();
      this.#endCheck();
    } else if (
      check.awaitedSequence < Infinity &&
      this.#held.length > 0 &&
      !check.hasRequestedRetransmission
    ) {
      check.hasRequestedRetransmission = true;
      this.events.send(probeTo(DEPLOYMENT_PARTITION_ID, this.core.partitionId, check.awaitedSequence));
    }
  }

  /**
   * Releases the held requests. Call this after the core has closed, so that the requests are refused and the gateway sends them
   * to the next leader.
   */
  stop(): void {
    this.#isStopped = true;
    this.#endCheck();
  }

  #probe(check: Check): void {
    check.timer = this.runtime.after(CATCH_UP_PROBE_MS, () => {
      const wasWaiting = check.remainingMs > 0;
      check.remainingMs -= CATCH_UP_PROBE_MS;
      this.#probe(check);
      if (!wasWaiting || check.remainingMs > 0) return;
      this.events.timedOut();
      this.#resumeHeld();
    });
    this.events.send(probeTo(DEPLOYMENT_PARTITION_ID, this.core.partitionId));
  }

  #endCheck(): void {
    this.#check?.timer?.cancel();
    this.#check = undefined;
    this.#resumeHeld();
  }

  #resumeHeld(): void {
    for (const resume of this.#held.splice(0)) resume();
  }
}
