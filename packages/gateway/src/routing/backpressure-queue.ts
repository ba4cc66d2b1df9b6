/**
 * A FIFO queue for commands that a busy partition has refused. Each response from the partition wakes one command for a retry.
 * Capacity can also free up without a response, so a timer wakes commands as probes, doubling their number until one is refused
 * again.
 * During a burst, commands may wait long. Once one has timed out in the queue, the overload counts as sustained, and later
 * commands are rejected early ("controlled delay", Fail at Scale, ACM Queue 13/8).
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

/** Wakes a waiting command, once: with true if there may be capacity, or with false if it has waited too long. */
type Wake = (mayHaveCapacity: boolean) => void;

/** A command that has been refused at least once. */
export interface RefusedCommand {
  /**
   * Resolves to true when the command may be retried, or to false when it must be given up. `refusalMs` is how long its refused
   * attempt took.
   */
  waitForCapacity(refusalMs?: number): Promise<boolean>;
}

/**
 * The result for a command that is rejected at once, because the back-pressure queue is too long. If the command were queued, it
 * would only time out, and until then it would occupy memory and a connection.
 */
const WITHOUT_TURN: RefusedCommand = { waitForCapacity: () => Promise.resolve(false) };

export class BackpressureQueue {
  /**
   * The commands that were refused more than once, which are served before `#fresh`. Both maps hold the time of the first
   * refusal.
   */
  readonly #again = new Map<Wake, number>();
  readonly #fresh = new Map<Wake, number>();
  #isProbeScheduled = false;
  /**
   * When a command was last rejected although the partition was responding, because the queue was too long or the command had
   * waited too long.
   */
  #overflowAtMs = -Infinity;
  #expiredAtMs = -Infinity;
  /** When the partition last had capacity for a waiting command. */
  #movedAtMs = -Infinity;
  #probes = 1;
  #areProbesTaken = false;
  #refusalMs = 0;
  /**
   * The earliest time at which the timer may again wake waiting commands to probe for capacity. Until then, a refusal of the
   * previous probes may still be in transit.
   */
  #nextRoundAtMs = -Infinity;
  /** A decaying count that estimates how many commands the partition answers during one command's maximum wait. */
  #recentAnswers = 0;
  #lastError: GrpcError | undefined;

  /** @param maxWaitMs the gateway's request timeout, which caps the wait */
  constructor(
    private readonly runtime: Runtime,
    private readonly maxWaitMs: number,
  ) {}

  /**
   * Queues a new command without sending it first, because the overloaded partition would only refuse it. Returns undefined if
   * the command may be sent at once, which is when the queue is empty and there is no sustained overload.
   * @throws GrpcError the partition's last error, if the command times out in the queue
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

  /**
   * Whether this queue has recently given up on commands, so that their clients got an error. The gateway reports this to the
   * partition. The partition could not tell otherwise whether the commands that it refuses are retried or are failed.
   */
  get isRejecting(): boolean {
    return !this.#isBurst || this.runtime.monotonicMs() - this.#expiredAtMs < MAX_BURST_WAIT_MS;
  }

  /** Returns the error with which a new command would be rejected, or undefined if the queue has space. */
  rejection(): GrpcError | undefined {
    return this.#overflows() ? this.#lastError : undefined;
  }

  /**
   * Registers a command that the partition has refused.
   * @param error the error to give to later commands that join the queue and time out
   */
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

  /** Wakes a waiting command, because the partition has answered another one and may have capacity again. */
  answered(): void {
    if (this.#size === 0) return;
    this.#movedAtMs = this.runtime.monotonicMs();
    this.#recentAnswers += 1;
    // Wake two waiting commands per response instead of one, to find out whether the partition's capacity has grown. That stops
    // as soon as the partition refuses one of the woken commands again.
    this.#wake(this.#areProbesTaken ? 2 : 1);
  }

  /** Gives up all waiting commands. */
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
    // Give up early if the partition responds to nothing, because it will not have capacity soon.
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
