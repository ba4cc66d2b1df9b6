/**
 * Writes JOB_QUEUE DISPATCH for the job queues that have work (spec 38 §3). A queue is checked only after a change or at its due
 * date, and has at most one command on the log.
 *
 * A backlog goes to streams in pages. The page grows while the streams take all jobs, and starts again at one job after a yield.
 */
import { jobQueueWork, queueIdOf, type Engine } from '@grevy/engine';
import { NO_KEY, VALUE_TYPES, type AnyRecord } from '@grevy/protocol';
import { JOB_QUEUE_PUSHES, JOB_QUEUE_RETRY_MS } from '../limits.js';
import type { CheckOutlet } from './check-outlet.js';
import type { Moment } from './moment.js';
import { Period } from './period.js';

interface Schedule {
  isDispatching: boolean;
  isFirstOfLeader: boolean;
  dueDate: number;
  pageSize: number;
  /** The pause after a yield begins with the next permit. Otherwise a blocked stream would use up a rate before any poll. */
  hasYielded: boolean;
  pause: { readonly of: 'pushes' | 'commands'; readonly period: Period } | undefined;
}

const NO_WORK = { dueDate: Infinity, canPush: false };

export class JobQueueCheck {
  readonly #schedules = new Map<string, Schedule>();
  /** The queues with a due date or a pause. */
  readonly #timed = new Map<string, Schedule>();
  readonly #changed: Set<string>;

  constructor(
    private readonly engine: Engine,
    private readonly outlet: CheckOutlet,
    private readonly pagePauseMs: number,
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

  /** For a change that the queues do not notice: of a ban, a hold, a stream or the clock. */
  checkAll(): void {
    for (const id of this.#schedules.keys()) this.#changed.add(id);
  }

  /** @param records none if the command was dropped or skipped */
  batchWritten(command: AnyRecord, records: readonly AnyRecord[], at: Moment): void {
    if (this.#schedules.size === 0) return;
    const [first] = records;
    if (command.valueType === 'JOB_QUEUE') {
      const id = queueIdOf(command.value);
      const schedule = this.#scheduleOf(id);
      schedule.isDispatching = false;
      this.#changed.add(id);
      if (first?.recordType !== 'EVENT' && first?.rejectionType !== 'NOT_FOUND') {
        schedule.pause = { of: 'commands', period: new Period(JOB_QUEUE_RETRY_MS, at) };
      } else if (records.filter(({ valueType }) => valueType === 'JOB_BATCH').length === schedule.pageSize) {
        schedule.pageSize = Math.min(schedule.pageSize + 1, JOB_QUEUE_PUSHES.maxPage);
        schedule.pause ??= { of: 'pushes', period: new Period(this.pagePauseMs, at) };
      }
    } else if (first?.valueType === 'JOB' && first.intent === 'YIELDED') {
      const schedule = this.#schedules.get(
        queueIdOf({ jobType: first.value.type, tenantId: first.value.tenantId }),
      );
      if (schedule === undefined) return;
      schedule.pageSize = 1;
      schedule.hasYielded = true;
    } else if (
      records.some(affectsAllQueues) ||
      (command.intent === 'TIME_OUT' && first?.recordType !== 'EVENT')
    ) {
      // The timeout of a banned instance's job is dropped, but frees the job's slot.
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
    if (schedule.pause?.period.restMs(at) === 0) schedule.pause = undefined;
    const isResting = schedule.pause?.of === 'commands';
    const { dueDate, canPush } = isResting ? NO_WORK : jobQueueWork(this.engine, queue, at.nowMs);
    if (canPush && schedule.hasYielded) {
      schedule.hasYielded = false;
      schedule.pause = { of: 'pushes', period: new Period(JOB_QUEUE_RETRY_MS, at) };
    }
    const { pause, hasYielded, isFirstOfLeader, pageSize } = schedule;
    const maxPushes = pause === undefined && !hasYielded ? pageSize : 0;
    schedule.dueDate = dueDate;
    if (isFirstOfLeader || dueDate <= at.nowMs || (canPush && maxPushes > 0)) {
      const { tenantId, jobType } = queue;
      const value = VALUE_TYPES.JOB_QUEUE.value.create({ tenantId, jobType, maxPushes, isFirstOfLeader });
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
      pageSize: JOB_QUEUE_PUSHES.firstPage,
      hasYielded: false,
      pause: undefined,
    };
    this.#schedules.set(id, schedule);
    return schedule;
  }
}

function restOf({ dueDate, pause }: Schedule, at: Moment): number {
  return Math.min(Math.max(dueDate - at.nowMs, 0), pause?.period.restMs(at) ?? Infinity);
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
