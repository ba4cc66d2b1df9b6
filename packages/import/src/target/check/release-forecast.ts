/** Forecasts what happens immediately when an import is released, such as overdue timers firing (spec 37 §6). */
import { type ImportEntry, USER_TASK_JOB_TYPE } from '@grevy/protocol';

export interface JobTypeForecast {
  readonly type: string;
  /** The number of activatable jobs, including activated jobs whose deadline has passed. */
  readonly activatable: number;
  /** The number of activated jobs, which their workers can still complete. */
  readonly activated: number;
}

export interface ReleaseForecast {
  readonly overdueTimers: number;
  /** The number of overdue timer start events. Each starts an instance as soon as the import is released. */
  readonly overdueStartTimers: number;
  readonly expiredMessages: number;
  /** The number of activated jobs whose deadline has passed. They become activatable again. */
  readonly timedOutJobs: number;
  readonly userTasks: number;
  readonly incidents: number;
  readonly jobTypes: readonly JobTypeForecast[];
}

export class ReleaseForecaster {
  readonly #counts = {
    overdueTimers: 0,
    overdueStartTimers: 0,
    expiredMessages: 0,
    timedOutJobs: 0,
    userTasks: 0,
    incidents: 0,
  };
  readonly #jobTypes = new Map<string, { activatable: number; activated: number }>();

  constructor(private readonly nowMs: number) {}

  add({ type, value }: ImportEntry): void {
    const counts = this.#counts;
    if (type === 'TIMER' && value.value.dueDate <= this.nowMs) counts.overdueTimers++;
    else if (type === 'BUFFERED_MESSAGE' && value.value.deadline <= this.nowMs) counts.expiredMessages++;
    else if (type === 'PROCESS')
      counts.overdueStartTimers += value.startTimers.filter(
        (timer) => timer.value.dueDate <= this.nowMs,
      ).length;
    else if (type === 'INCIDENT') counts.incidents++;
    else if (type === 'USER_TASK' || (type === 'JOB' && value.value.type === USER_TASK_JOB_TYPE))
      counts.userTasks++;
    else if (type === 'JOB') {
      const { state, value: job } = value;
      const ofType = this.#jobTypes.getOrInsertComputed(job.type, () => ({ activatable: 0, activated: 0 }));
      const isTimedOut = state === 'ACTIVATED' && job.deadline <= this.nowMs;
      const isRetried =
        state === 'FAILED' && job.retries > 0 && job.recurringTime >= 0 && job.recurringTime <= this.nowMs;
      if (isTimedOut) counts.timedOutJobs++;
      if (state === 'ACTIVATABLE' || isTimedOut || isRetried) ofType.activatable++;
      else if (state === 'ACTIVATED') ofType.activated++;
    }
  }

  get forecast(): ReleaseForecast {
    const jobTypes = [...this.#jobTypes].map(([type, counts]) => ({ type, ...counts }));
    return { ...this.#counts, jobTypes: jobTypes.sort((one, other) => (one.type < other.type ? -1 : 1)) };
  }
}
