/**
 * Tracks the processes whose starts a partition rejects under back-pressure, with the reason and the duration. The partition's
 * status, metrics and log show them.
 */
import { getOrCreate } from '@grevy/protocol';
import { SHEDDING } from '../limits.js';
import type { WorkOwner } from './work-owner.js';

export type ShedReason = 'limit' | 'backlog' | 'history';

export interface ShedProcess extends WorkOwner {
  readonly reason: ShedReason;
  readonly forMs: number;
  /** For how long a gateway has been rejecting new instances of this process, instead of only delaying them. */
  readonly rejectedForMs: number;
}

/**
 * A period during which the broker delays or rejects new process instances (load shedding). On a slow disk, shedding stops and
 * starts repeatedly. Such a pause ends the period only if the broker was shedding for less than the fraction
 * `SHEDDING.leastShare` of the recent time.
 */
class Period {
  #startMs = -Infinity;
  #lastMs = -Infinity;
  /**
   * The longest pause in load shedding that does not end this period. It grows while the shedding continues, and shrinks with
   * each pause.
   */
  #toleratedPauseMs = 0;

  extendTo(nowMs: number): void {
    const gapMs = nowMs - this.#lastMs;
    if (this.hasEnded(nowMs)) {
      this.#startMs = nowMs;
      this.#toleratedPauseMs = 0;
    } else if (gapMs < SHEDDING.waveGapMs) {
      const earnedMs = gapMs * (1 / SHEDDING.leastShare - 1);
      this.#toleratedPauseMs = Math.min(this.#toleratedPauseMs + earnedMs, SHEDDING.maxPauseMs);
    } else {
      this.#toleratedPauseMs -= gapMs;
    }
    this.#lastMs = nowMs;
  }

  hasEnded(nowMs: number): boolean {
    return nowMs - this.#lastMs >= Math.max(SHEDDING.waveGapMs, this.#toleratedPauseMs);
  }

  /**
   * Returns how long this period of load shedding has lasted, up to the last process start that was shed. Returns zero if the
   * period has ended, or if it is in a pause and was shorter than `SHEDDING.lastingMs`.
   */
  durationMs(nowMs: number): number {
    const durationMs = this.#lastMs - this.#startMs;
    const isPaused = nowMs - this.#lastMs >= SHEDDING.waveGapMs;
    return this.hasEnded(nowMs) || (isPaused && durationMs < SHEDDING.lastingMs) ? 0 : durationMs;
  }
}

interface Shedding {
  readonly owner: WorkOwner;
  reason: ShedReason;
  readonly shed: Period;
  readonly rejected: Period;
}

export class ShedStarts {
  readonly #byProcess = new Map<string, Shedding>();

  add({ tenantId, bpmnProcessId }: WorkOwner, reason: ShedReason, isRejecting: boolean, nowMs: number): void {
    const id = `${tenantId}\u0000${bpmnProcessId}`;
    const shedding = getOrCreate(this.#byProcess, id, () => ({
      owner: { tenantId, bpmnProcessId },
      reason,
      shed: new Period(),
      rejected: new Period(),
    }));
    shedding.reason = reason;
    shedding.shed.extendTo(nowMs);
    if (isRejecting) shedding.rejected.extendTo(nowMs);
  }

  /** Returns the processes whose starts are being shed. Short bursts are omitted, because the gateways absorb them. */
  current(nowMs: number): readonly ShedProcess[] {
    for (const [id, { shed }] of this.#byProcess) if (shed.hasEnded(nowMs)) this.#byProcess.delete(id);
    return [...this.#byProcess.values()]
      .map(({ owner, reason, shed, rejected }) => ({
        ...owner,
        reason,
        forMs: shed.durationMs(nowMs),
        rejectedForMs: rejected.durationMs(nowMs),
      }))
      .filter(({ forMs }) => forMs >= SHEDDING.reportedAfterMs);
  }
}
