/**
 * Back-pressure of one partition: clients' commands beyond the limit are refused (spec 15 §7).
 *
 * In flight is what was accepted and is not yet processed, whether its client still waits or not: a command that waits
 * for the end of its process instance is not in flight any more.
 */
import type { RequestId } from '@grevy/engine';
import { isExempt, type CommandKind } from './exempt-commands.js';
import { concurrencyLimit, type FlowControlSettings } from './flow-control-settings.js';
import type { ConcurrencyLimit } from './concurrency-limit.js';

export class CommandLimiter {
  /** When each command in flight was accepted. */
  readonly #acceptedAt = new Map<RequestId, number>();
  readonly #limit: ConcurrencyLimit | undefined;
  /** Whether somebody has chosen the limit; the others only grope for it, and start low. */
  readonly isFixed: boolean;
  #received = 0;
  #refused = 0;

  /** @param settings undefined for no back-pressure */
  constructor(settings: FlowControlSettings | undefined) {
    this.isFixed = settings?.algorithm === 'fixed';
    this.#limit = settings === undefined ? undefined : concurrencyLimit(settings);
  }

  /** `limit` is infinite without back-pressure; `received` counts refused commands too. */
  get status() {
    return {
      inFlight: this.#acceptedAt.size,
      limit: this.#limit?.limit ?? Infinity,
      received: this.#received,
      refused: this.#refused,
    };
  }

  get isFull(): boolean {
    return this.#limit !== undefined && this.#acceptedAt.size >= this.#limit.limit;
  }

  /** Whether a client's command may be accepted now. */
  admits(command: CommandKind): boolean {
    this.#received += 1;
    if (!this.isFull || isExempt(command)) return true;
    this.#refused += 1;
    return false;
  }

  accepted(requestId: RequestId, monotonicMs: number): void {
    this.#acceptedAt.set(requestId, monotonicMs);
  }

  processed(requestId: RequestId, monotonicMs: number): void {
    const acceptedAt = this.#acceptedAt.get(requestId);
    if (acceptedAt === undefined) return;
    const inFlight = this.#acceptedAt.size;
    this.#acceptedAt.delete(requestId);
    this.#limit?.observe({ latencyMs: Math.max(monotonicMs - acceptedAt, 0), inFlight, atMs: monotonicMs });
  }

  /** The partition has stopped: nothing is in flight any more. */
  clear(): void {
    this.#acceptedAt.clear();
  }
}
