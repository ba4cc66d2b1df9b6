/** Counts job events by job type. An expression can give every job a type of its own, so the number of series is limited. */
import { IDLE_JOB_TYPE_DAYS, MAX_COUNTED_JOB_TYPES, MIN_COUNTED_JOB_TYPES } from '../limits.js';
import { MetricGroup } from './metric-group.js';

const DAY_MS = 86_400_000;
const OTHER_TYPES = '(other)';

export class JobEventCounter extends MetricGroup {
  /** The job types that have series, with the day of their last event. */
  readonly #lastDays = new Map<string, number>();
  #day = 0;
  readonly #counter = this.counter('zeebe_job_events_total', 'Number of job events', ['action', 'type']);

  inc(action: string, type: string, count = 1): void {
    const hasSeries = this.#lastDays.size < MAX_COUNTED_JOB_TYPES || this.#lastDays.has(type);
    if (hasSeries) this.#lastDays.set(type, this.#day);
    this.#counter.inc([action, hasSeries ? type : OTHER_TYPES], count);
  }

  /** Removes the series of idle job types when a new day has begun. */
  advance(nowMs: number): void {
    const day = Math.floor(nowMs / DAY_MS);
    if (day === this.#day) return;
    this.#day = day;
    for (const [type, lastDay] of [...this.#lastDays].sort(([, one], [, other]) => one - other)) {
      if (this.#lastDays.size <= MIN_COUNTED_JOB_TYPES || day - lastDay <= IDLE_JOB_TYPE_DAYS) return;
      this.#lastDays.delete(type);
      this.#counter.remove(type);
    }
  }
}
