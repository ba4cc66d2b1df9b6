/**
 * Back-pressure of one partition: clients' commands beyond the limit are rejected, and new work first (spec 15 §7).
 *
 * In flight is what was accepted and is not yet processed, whether its client still waits or not: a command that waits
 * for the end of its process instance is not in flight any more.
 */
import type { DueCommand, EngineState, RequestId } from '@grevy/engine';
import { type Admission, admissionOf } from './command-classes.js';
import { concurrencyLimit, type FlowControlSettings } from './flow-control-settings.js';
import type { ConcurrencyLimit } from './concurrency-limit.js';
import { Overload } from './overload.js';
import { ShedStarts } from './shed-starts.js';
import { ownerOfNewWork } from './work-owner.js';

interface InFlight {
  readonly acceptedMs: number;
  readonly admission: Admission;
  readonly isCompletion: boolean;
}

export class CommandLimiter {
  readonly #inFlight = new Map<RequestId, InFlight>();
  readonly #counts: Record<Admission, number> = { exempt: 0, finishing: 0, repair: 0, new: 0 };
  readonly #overload: Overload;
  readonly #limit: ConcurrencyLimit | undefined;
  /** Whether somebody has chosen the limit; the others only grope for it, and start low. */
  readonly isFixed: boolean;
  readonly shedStarts = new ShedStarts();
  #received = 0;
  #refused = 0;

  /** @param settings undefined for no back-pressure */
  constructor(
    settings: FlowControlSettings | undefined,
    private readonly state: EngineState,
  ) {
    this.#overload = new Overload(() => state.jobs.size);
    this.isFixed = settings?.algorithm === 'fixed';
    this.#limit = settings === undefined ? undefined : concurrencyLimit(settings);
  }

  /** `limit` is infinite without back-pressure; `received` counts refused commands too. */
  get status() {
    return {
      inFlight: this.#inFlight.size,
      limit: this.#limit?.limit ?? Infinity,
      received: this.#received,
      refused: this.#refused,
    };
  }

  get isFull(): boolean {
    return this.#limit !== undefined && this.#inFlight.size >= this.#limit.limit;
  }

  /** Whether a client's command may be accepted now. */
  admits(command: DueCommand, monotonicMs: number): boolean {
    const admission = admissionOf(command, this.state);
    this.#received += 1;
    if (this.#hasCapacityFor(admission, monotonicMs)) return true;
    this.#refused += 1;
    if (admission !== 'new') return false;
    this.#overload.seen(monotonicMs);
    this.shedStarts.add(ownerOfNewWork(command, this.state), this.isFull ? 'limit' : 'backlog', monotonicMs);
    return false;
  }

  accepted(requestId: RequestId, command: DueCommand, monotonicMs: number): void {
    const admission = admissionOf(command, this.state);
    const isCompletion = command.valueType === 'JOB' && command.intent === 'COMPLETE';
    this.#inFlight.set(requestId, { acceptedMs: monotonicMs, admission, isCompletion });
    this.#counts[admission] += 1;
    if (admission === 'new') this.#overload.newWorkAccepted(monotonicMs);
  }

  /** @param durationMs from the start of a turn until its batch was durable */
  committed(durationMs: number): void {
    this.#overload.committed(durationMs);
  }

  processed(requestId: RequestId, monotonicMs: number): void {
    const command = this.#inFlight.get(requestId);
    if (command === undefined) return;
    const inFlight = this.#inFlight.size;
    this.#inFlight.delete(requestId);
    this.#counts[command.admission] -= 1;
    const latencyMs = Math.max(monotonicMs - command.acceptedMs, 0);
    this.#limit?.observe({ latencyMs, inFlight, atMs: monotonicMs });
    if (command.isCompletion) this.#overload.completionProcessed(latencyMs, monotonicMs);
    if (command.admission === 'new')
      this.#overload.newWorkProcessed(latencyMs, this.#counts.new + 1, monotonicMs);
  }

  /** The partition has stopped for good: nothing is in flight any more. */
  clear(): void {
    this.#inFlight.clear();
  }

  /** Finishing and repairs each have the whole limit. New work gets the rest, and at least one place, so no class starves. */
  #hasCapacityFor(admission: Admission, monotonicMs: number): boolean {
    if (this.#limit === undefined || admission === 'exempt') return true;
    if (admission !== 'new') return this.#counts[admission] < this.#limit.limit;
    if (this.isFull && this.#counts.new > 0) return false;
    return this.isFixed || this.#overload.admitsNewWork(this.#counts.new, this.#limit.limit, monotonicMs);
  }
}
