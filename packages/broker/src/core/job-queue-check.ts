/**
 * Writes a JOB_QUEUE DISPATCH command for each job queue that has work (spec 38 §3). A queue is checked only after it has changed
 * or at its due date. At most one unprocessed command per queue is on the log.
 */
import { jobQueueDueDate, queueIdOf, type Engine } from '@grevy/engine';
import { NO_KEY, VALUE_TYPES, type AnyRecord } from '@grevy/protocol';
import { JOB_QUEUE_RETRY_MS } from '../limits.js';
import type { CheckOutlet } from './check-outlet.js';
import type { Moment } from './moment.js';
import { Period } from './period.js';

interface Schedule {
  isDispatching: boolean;
  isFirstOfLeader: boolean;
  dueDate: number;
  /** The pause before the next attempt, which is set after a command has failed. */
  pause: Period | undefined;
}

export class JobQueueCheck {
  readonly #schedules = new Map<string, Schedule>();
  /**
   * The job queues that must be checked at a certain time, because they have a due date or are pausing after a failed command.
   */
  readonly #timed = new Map<string, Schedule>();
  readonly #changed: Set<string>;

  constructor(
    private readonly engine: Engine,
    private readonly outlet: CheckOutlet,
  ) {
    const { changedQueueIds, queues } = engine.state.jobPolicies;
    this.#changed = changedQueueIds;
    for (const id of queues.keys()) this.#scheduleOf(id).isFirstOfLeader = true;
    this.checkAll();
  }

  restMs(at: Moment): number {
    if (this.#changed.size > 0) return 0;
    let restMs = Infinity;
    if (this.#timed.size > 0)
      for (const schedule of this.#timed.values()) restMs = Math.min(restMs, restOf(schedule, at));
    return restMs;
  }

  check(at: Moment): void {
    if (this.restMs(at) > 0) return;
    for (const [id, schedule] of this.#timed) if (restOf(schedule, at) === 0) this.#changed.add(id);
    for (const id of this.#changed) this.#checkQueue(id, at);
    this.#changed.clear();
  }

  /**
   * Marks all job queues to be checked. Call it after a change that does not show in any queue: an instance is banned, the
   * partition's hold for an import or export changes, or the clock is set.
   */
  checkAll(): void {
    for (const id of this.#schedules.keys()) this.#changed.add(id);
  }

  /**
   * Updates the schedules of the job queues after a command has been processed.
   * @param records the command's results; empty if the command was dropped or skipped
   */
  batchWritten(command: AnyRecord, records: readonly AnyRecord[], at: Moment): void {
    if (this.#schedules.size === 0) return;
    const [first] = records;
    if (command.valueType === 'JOB_QUEUE') {
      const id = queueIdOf(command.value);
      const schedule = this.#scheduleOf(id);
      schedule.isDispatching = false;
      this.#changed.add(id);
      if (first?.recordType !== 'EVENT' && first?.rejectionType !== 'NOT_FOUND')
        schedule.pause = new Period(JOB_QUEUE_RETRY_MS, at);
    } else if (
      records.some(affectsAllQueues) ||
      (command.intent === 'TIME_OUT' && first?.recordType !== 'EVENT')
    ) {
      // A job's TIME_OUT command affects the queues even if it has written no event. In a banned instance the command is dropped,
      // but the job still stops counting against its policy's `maxActive` limit.
      this.checkAll();
    }
  }

  #checkQueue(id: string, at: Moment): void {
    const { queues, recentPolls } = this.engine.state.jobPolicies;
    const queue = queues.get(id);
    this.#timed.delete(id);
    if (queue === undefined) {
      this.#schedules.delete(id);
      return recentPolls.forget(id);
    }
    const schedule = this.#scheduleOf(id);
    if (schedule.isDispatching) return;
    if (schedule.pause?.restMs(at) === 0) schedule.pause = undefined;
    const { pause, isFirstOfLeader } = schedule;
    schedule.dueDate = pause === undefined ? jobQueueDueDate(this.engine.state, queue, at.nowMs) : Infinity;
    if (isFirstOfLeader || schedule.dueDate <= at.nowMs) {
      const { tenantId, jobType } = queue;
      const value = VALUE_TYPES.JOB_QUEUE.value.create({ tenantId, jobType, isFirstOfLeader });
      this.outlet.write([{ valueType: 'JOB_QUEUE', intent: 'DISPATCH', key: NO_KEY, value }]);
      schedule.isDispatching = true;
      schedule.isFirstOfLeader = false;
    } else if (restOf(schedule, at) < Infinity) {
      this.#timed.set(id, schedule);
    }
  }

  #scheduleOf(id: string): Schedule {
    const schedule = this.#schedules.get(id) ?? {
      isDispatching: false,
      isFirstOfLeader: false,
      dueDate: Infinity,
      pause: undefined,
    };
    this.#schedules.set(id, schedule);
    return schedule;
  }
}

function restOf({ dueDate, pause }: Schedule, at: Moment): number {
  return Math.min(Math.max(dueDate - at.nowMs, 0), pause?.restMs(at) ?? Infinity);
}

const AFFECTING_ALL_QUEUES: ReadonlySet<AnyRecord['valueType']> = new Set([
  'CLOCK',
  'ERROR',
  'IMPORT',
  'PROCESS_INSTANCE_REPAIR',
  'PURGE',
]);

function affectsAllQueues({ valueType }: AnyRecord): boolean {
  return AFFECTING_ALL_QUEUES.has(valueType);
}
