/**
 * Commands that a busy partition has refused wait here for capacity, in the order in which they came.
 *
 * Capacity is freed when the partition answers a command. It may also be freed without an answer, for an instance whose result is
 * awaited is answered late: so now and then some try, twice as many each time, until one is refused.
 *
 * A burst may wait long, for it will pass. Once a command has waited that long in vain, more come than the partition can do,
 * and all are refused soon: waiting would only make everything slow ("controlled delay", ACM Queue 13/8, Fail at Scale).
 */
import type { Runtime } from '@grevy/protocol';
import { tooManyWaitingCommands } from '../errors.js';
import type { GrpcError } from '../grpc/status.js';
import {
  MAX_BURST_WAIT_MS,
  MAX_BACKPRESSURE_WAIT_MS,
  MAX_WAITING_COMMANDS,
  CAPACITY_PROBE_INTERVAL_MS,
  MIN_OVERLOAD_QUEUE,
} from '../limits.js';

/** Hears once whether there may be capacity; false when it has waited long enough. */
type Wake = (mayHaveCapacity: boolean) => void;

/** A command that has been refused at least once. */
export interface RefusedCommand {
  /** Resolves to true when it may be tried again, to false when it is to be given up. `refusalMs` is how long its attempt took. */
  waitForCapacity(refusalMs?: number): Promise<boolean>;
}

/** A command that would only time out is rejected at once, so that it holds no memory or connection that workers need. */
const WITHOUT_TURN: RefusedCommand = { waitForCapacity: () => Promise.resolve(false) };

export class BackpressureQueue {
  /** Those that were refused again, which came before all others. Both maps have the time of the first refusal. */
  readonly #again = new Map<Wake, number>();
  readonly #fresh = new Map<Wake, number>();
  #isProbeScheduled = false;
  /** When a command last got no turn although the partition was answering. */
  #overflowAtMs = -Infinity;
  #expiredAtMs = -Infinity;
  /** When the partition last had capacity for one of these. */
  #movedAtMs = -Infinity;
  #probes = 1;
  #areProbesTaken = false;
  #refusalMs = 0;
  /** Until then, the refusal of the last probes may still be on its way. */
  #nextRoundAtMs = -Infinity;
  /** About how many commands the partition answers while one may wait: a sum in which older answers fade. */
  #recentAnswers = 0;
  #lastError: GrpcError | undefined;

  /** @param maxWaitMs what the gateway's settings allow a command to take */
  constructor(
    private readonly runtime: Runtime,
    private readonly maxWaitMs: number,
  ) {}

  /**
   * While others wait, and during an overload, a new command waits without an attempt of its own, which would cost the partition time.
   * @throws GrpcError the last one that the partition has caused, if the command does not get its turn
   */
  join(): Promise<RefusedCommand> | undefined {
    const error = this.#lastError;
    if ((this.#size === 0 && this.#isBurst) || error === undefined) return undefined;
    const command = this.refused(error);
    return command.waitForCapacity().then((mayHaveCapacity) => {
      if (mayHaveCapacity) return command;
      throw error;
    });
  }

  /** Whether commands have lately been given up. Their partition cannot tell that from a delay. */
  get isRejecting(): boolean {
    return !this.#isBurst || this.runtime.monotonicMs() - this.#expiredAtMs < MAX_BURST_WAIT_MS;
  }

  /** The error of a command that would get no turn; undefined if the queue has room. */
  rejection(): GrpcError | undefined {
    return this.#overflows() ? this.#lastError : undefined;
  }

  /** @param error for the commands that join the queue behind this one */
  refused(error?: GrpcError): RefusedCommand {
    this.#lastError = error;
    const sinceMs = this.runtime.monotonicMs();
    if (this.#overflows()) return WITHOUT_TURN;
    let queue = this.#fresh;
    return {
      waitForCapacity: (refusalMs) => {
        if (refusalMs !== undefined) {
          this.#refusalMs = refusalMs;
          this.#probes = 1;
        }
        const waiting = this.#wait(queue, sinceMs);
        queue = this.#again;
        return waiting;
      },
    };
  }

  /** The partition has answered a command, so may take another one. */
  answered(): void {
    if (this.#size === 0) return;
    this.#movedAtMs = this.runtime.monotonicMs();
    this.#recentAnswers += 1;
    // While nothing is rejected again, the capacity may have grown.
    this.#wake(this.#areProbesTaken ? 2 : 1);
  }

  /** Nothing waits any longer. */
  close(): void {
    for (const wake of [...this.#again.keys(), ...this.#fresh.keys()]) wake(false);
  }

  get #isBurst(): boolean {
    return this.runtime.monotonicMs() - this.#overflowAtMs >= MAX_BURST_WAIT_MS;
  }

  #overflows(): boolean {
    if (this.#size < Math.max(this.#recentAnswers, MIN_OVERLOAD_QUEUE) || this.#isBurst) return false;
    this.#overflowAtMs = this.runtime.monotonicMs();
    return true;
  }

  get #size(): number {
    return this.#again.size + this.#fresh.size;
  }

  #wait(queue: Map<Wake, number>, sinceMs: number): Promise<boolean> {
    if (this.#size >= MAX_WAITING_COMMANDS) throw tooManyWaitingCommands();
    if (queue === this.#again) this.#areProbesTaken = false;
    return new Promise((resolve) => {
      const wake = (mayHaveCapacity: boolean): void => {
        queue.delete(wake);
        if (!mayHaveCapacity) this.#expiredAtMs = this.runtime.monotonicMs();
        resolve(mayHaveCapacity);
      };
      queue.set(wake, sinceMs);
      this.#scheduleProbe();
    });
  }

  #scheduleProbe(): void {
    if (this.#isProbeScheduled) return;
    this.#isProbeScheduled = true;
    this.runtime.after(CAPACITY_PROBE_INTERVAL_MS, () => this.#probe());
  }

  #probe(): void {
    this.#isProbeScheduled = false;
    const nowMs = this.runtime.monotonicMs();
    this.#recentAnswers *= 1 - CAPACITY_PROBE_INTERVAL_MS / MAX_BACKPRESSURE_WAIT_MS;
    if (this.#areProbesTaken) this.#movedAtMs = nowMs;
    const isNextRound = this.#areProbesTaken && this.#isBurst && nowMs >= this.#nextRoundAtMs;
    if (isNextRound) {
      this.#probes *= 2;
      this.#nextRoundAtMs = nowMs + this.#refusalMs;
    }
    for (const queue of [this.#again, this.#fresh]) {
      for (const [wake, sinceMs] of queue) if (this.#expires(sinceMs, nowMs)) wake(false);
    }
    this.#areProbesTaken = this.#size > 0;
    this.#wake(isNextRound ? this.#probes : 1);
    if (this.#areProbesTaken) this.#scheduleProbe();
  }

  #expires(sinceMs: number, nowMs: number): boolean {
    // A partition that answers nothing will have no capacity soon.
    if (nowMs - Math.max(sinceMs, this.#movedAtMs) >= MAX_BACKPRESSURE_WAIT_MS) return true;
    const timeoutMs = Math.min(this.#isBurst ? MAX_BURST_WAIT_MS : MAX_BACKPRESSURE_WAIT_MS, this.maxWaitMs);
    if (nowMs - sinceMs < timeoutMs) return false;
    this.#overflowAtMs = nowMs;
    return true;
  }

  #wake(count: number): void {
    let left = count;
    for (const queue of [this.#again, this.#fresh]) {
      for (const wake of queue.keys()) {
        if (left === 0) return;
        left -= 1;
        wake(true);
      }
    }
  }
}
