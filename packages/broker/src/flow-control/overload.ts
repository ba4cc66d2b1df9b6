/**
 * Sheds new work while it takes the time that workers need (spec 15 §7). A worker sends only as many commands as it has jobs, so
 * under the limit alone the starts would outnumber them, and the partition would only build a backlog.
 *
 * An overload is a series of rejections. Each of its periods begins with a probe without shedding, because shedding causes
 * rejections itself, and because it is useless for workers that are slow for reasons of their own.
 */
import { OVERLOAD } from '../limits.js';

export class Overload {
  #rejectedAtMs = -Infinity;
  #acceptedAtMs = -Infinity;
  #period = periodFrom(-Infinity);
  /** The fewest open jobs during the overload. */
  #baseline = 0;

  constructor(private readonly openJobs: () => number) {}

  jobCompleted(monotonicMs: number): void {
    if (monotonicMs < this.#period.probeEndMs) this.#period.completedInProbe += 1;
    else this.#period.completedSince += 1;
  }

  newWorkAccepted(monotonicMs: number): void {
    this.#acceptedAtMs = monotonicMs;
  }

  newWorkRejected(monotonicMs: number): void {
    const begins = this.#isOver(monotonicMs);
    if (begins || monotonicMs >= this.#period.endMs) this.#period = periodFrom(monotonicMs);
    this.#baseline = Math.min(begins ? Infinity : this.#baseline, this.openJobs());
    this.#rejectedAtMs = monotonicMs;
  }

  shedsNewWork(monotonicMs: number): boolean {
    return (
      !this.#isOver(monotonicMs) &&
      monotonicMs - this.#acceptedAtMs < OVERLOAD.newWorkIntervalMs &&
      this.openJobs() > this.#baseline + OVERLOAD.toleratedJobs &&
      this.#helpsWorkers(monotonicMs)
    );
  }

  #isOver(monotonicMs: number): boolean {
    return monotonicMs - this.#rejectedAtMs > OVERLOAD.breakMs;
  }

  #helpsWorkers(monotonicMs: number): boolean {
    const { probeEndMs, completedInProbe, completedSince } = this.#period;
    if (monotonicMs < probeEndMs || completedInProbe + completedSince === 0) return false;
    const { probeMs, graceMs, minGain, minAdditionalJobs } = OVERLOAD;
    const sinceMs = monotonicMs - probeEndMs;
    return (
      sinceMs < graceMs ||
      completedSince / sinceMs > (completedInProbe * minGain + minAdditionalJobs) / probeMs
    );
  }
}

interface Period {
  readonly probeEndMs: number;
  readonly endMs: number;
  completedInProbe: number;
  completedSince: number;
}

function periodFrom(startMs: number): Period {
  const { probeMs, periodMs } = OVERLOAD;
  return { probeEndMs: startMs + probeMs, endMs: startMs + periodMs, completedInProbe: 0, completedSince: 0 };
}
