/**
 * The loop that sends the notifications of one partition through one channel, one after the other (ADR 210).
 *
 * Invariants:
 *  1. A notification leaves the backlog only when it is sent, rejected for good, outdated, or given up with an error in the log.
 *  2. Each attempt reads the task again, so a task that has ended in the meantime is not reported.
 *  3. However long an outage lasts, the notification of an open task is given up only when disk space is low.
 */
import { MIN_SKIPPED_POSITIONS } from '@grevy/protocol';
import type { Channel } from '../channels/channel.js';
import type { Notice } from '../channels/notice.js';
import {
  MAX_LAG_RECORDS,
  MAX_NOTIFICATION_AGE_MS,
  MAX_QUEUED_RECORDS,
  OUTBOX_SWEEP_MS,
  OVERDUE_CHECK_MS,
  OVERDUE_TASKS_PER_QUERY,
} from '../limits.js';
import { idOfEvent, type TaskEvent } from '../tasks/task-event.js';
import type { PartitionReading, TaskDetails, TaskSource } from '../tasks/task-source.js';
import { Backlog } from './backlog.js';
import { DeliveryLoop, type DeliveryLoopOptions } from './delivery-loop.js';
import { TOO_OLD } from './delivery-report.js';
import { EventQueue } from './event-queue.js';
import type { OutboxEntry } from './outbox.js';
import { decodeState } from './stored-state.js';

export interface NotifierOptions extends DeliveryLoopOptions {
  readonly partitionId: number;
  readonly channel: Channel;
  readonly noticeOf: (event: TaskEvent, details: TaskDetails) => Notice;
  /** Opens the source from which user tasks are read. The signal aborts when the notifier has stopped. */
  readonly openSource: (signal: AbortSignal) => TaskSource;
  readonly reportsOverdue: boolean;
  /** The broker's start time by the system clock. When notifications are first enabled, earlier events are not reported. */
  readonly brokerStartedAt: number;
}

const DISK_LOW =
  'disk space is low, the outbox is full (MAX_OUTBOX_LENGTH), and the log has kept their records for too long (MAX_NOTIFICATION_AGE_MS, MAX_LAG_RECORDS)';

interface Deferral {
  /** The engine's time at which the message was first deferred. */
  readonly sinceMs: number;
  /** The number of messages that the channel had sent when this message was last deferred. */
  readonly sentCount: number;
}

export class Notifier {
  readonly #queue = new EventQueue();
  readonly #loop: DeliveryLoop;
  readonly #source: TaskSource;
  readonly #deferrals = new WeakMap<OutboxEntry<TaskEvent>, Deferral>();
  /** The backlog, which is undefined until the partition's state has been read once. */
  #backlog: Backlog | undefined;
  #reading: PartitionReading = { nowMs: 0, position: -1, isDiskLow: false };
  /** Whether the partition's time and position were just read, and no query has returned since. */
  #isReadingNew = false;
  /**
   * The monotonic times at which to next read the partition's state, query for overdue tasks, and remove outdated entries from
   * the outbox.
   */
  #nextReadingMs = -Infinity;
  #nextQueryMs = -Infinity;
  #nextSweepMs = -Infinity;

  constructor(private readonly options: NotifierOptions) {
    this.#loop = new DeliveryLoop(options);
    this.#source = options.openSource(this.#loop.signal);
    this.#loop.start(
      () => this.#step(),
      () => this.#queue.length + (this.#backlog?.outbox.entries.length ?? 0),
    );
  }

  /**
   * Queues the events of the next record. `events` is called only if the queue has capacity.
   * @throws {Error} if the queue is full; the broker then retries the record
   */
  offer(position: number, events: () => readonly TaskEvent[]): void {
    if (this.#queue.isFull) {
      const cause = this.#loop.lastFailure === undefined ? '' : `: ${this.#loop.lastFailure}`;
      throw new Error(`${MAX_QUEUED_RECORDS} notifications wait to be sent (MAX_QUEUED_RECORDS)${cause}`);
    }
    const wasEmpty = this.#queue.length === 0;
    this.#queue.push(position, events());
    if (this.#queue.length === 0) this.options.controller.updateLastExportedRecordPosition(position);
    else if (wasEmpty) this.#loop.wake();
  }

  stop(): Promise<void> {
    return this.#loop.stop();
  }

  /** Makes at most one attempt at a notification. Returns the delay before the next step. */
  async #step(): Promise<number> {
    const { runtime } = this.options;
    if (this.#loop.lastFailure !== undefined) this.#nextReadingMs = -Infinity;
    const hasNewerRecord = (this.#queue.oldest?.position ?? -1) > this.#reading.position;
    if (hasNewerRecord || runtime.monotonicMs() >= this.#nextReadingMs) await this.#readPartition();
    const backlog = (this.#backlog ??= this.#openBacklog());
    await this.#freeLog(backlog);
    const { outbox } = backlog;
    const isIdle = () => outbox.next(runtime.monotonicMs()) === undefined;
    if (isIdle() && outbox.isFull) {
      this.options.controller.reportBlocked?.('The outbox is full of deferred messages (MAX_OUTBOX_LENGTH).');
      return OVERDUE_CHECK_MS;
    }
    if (isIdle()) await this.#findOverdueTasks(backlog);
    if (isIdle()) backlog.takeFromQueue(this.#reading.nowMs);
    const entry = outbox.next(runtime.monotonicMs());
    const { probe } = this.options.channel;
    if (entry !== undefined) await this.#attempt(entry, backlog);
    else if (this.#loop.isChannelDown && probe !== undefined) await this.#loop.useChannel(probe);
    this.#loop.recover(outbox.entries.length === 0);
    return entry === undefined ? OVERDUE_CHECK_MS : 0;
  }

  async #readPartition(): Promise<void> {
    const { partitionId, runtime } = this.options;
    this.#reading = await this.#source.readPartition(partitionId);
    this.#nextReadingMs = runtime.monotonicMs() + OVERDUE_CHECK_MS;
    this.#isReadingNew = true;
  }

  /**
   * Awaits a query of the read model. The notifier reads the partition's log position periodically, and the next query then waits
   * until the read model has reached that position. Under load, that wait can outlast the period, so the period restarts when the
   * query ends. Otherwise every notification would trigger another such wait.
   */
  async #query<Result>(query: Promise<Result>): Promise<Result> {
    const result = await query;
    if (this.#isReadingNew) this.#nextReadingMs = this.options.runtime.monotonicMs() + OVERDUE_CHECK_MS;
    this.#isReadingNew = false;
    return result;
  }

  #openBacklog(): Backlog {
    const { controller, runtime, brokerStartedAt } = this.options;
    const metadata = controller.readMetadata();
    if (metadata !== undefined) return new Backlog(decodeState(metadata), this.#queue, controller);
    const { nowMs, position } = this.#reading;
    // When notifications are first enabled, events from before the broker's start are not reported. The current time would be too
    // late as a cut-off, because the partition may have processed new commands before this exporter opened.
    const beforeMs = nowMs - (runtime.now() - brokerStartedAt);
    const state = { history: { position, beforeMs }, watermark: { dueMs: beforeMs }, outbox: [] };
    const backlog = new Backlog(state, this.#queue, controller);
    backlog.save();
    return backlog;
  }

  /**
   * Moves old queued events into the outbox during a long outage of the channel, so that the log can be compacted. Events that do
   * not fit into the outbox keep their records in the log, unless disk space is low.
   */
  async #freeLog(backlog: Backlog): Promise<void> {
    const { report, runtime } = this.options;
    const { nowMs, position, isDiskLow } = this.#reading;
    const holdsLogTooLong = (event: TaskEvent): boolean => {
      const lag = position - event.position;
      if (isDiskLow && lag > MAX_LAG_RECORDS && lag <= MIN_SKIPPED_POSITIONS) return true;
      return this.#loop.isBlocked && nowMs - event.atMs > MAX_NOTIFICATION_AGE_MS;
    };
    const { oldest } = this.#queue;
    if (oldest === undefined || !holdsLogTooLong(oldest)) return;
    // If the read model is unavailable, assume that the notifications are still valid. The notifier cannot wait for the read
    // model, because the log cannot be compacted while these notifications are queued.
    let canRead = true;
    const isCurrent = async (event: TaskEvent): Promise<boolean> => {
      try {
        return !canRead || this.#loop.isStopping || (await this.#detailsOf(event, false)) !== undefined;
      } catch {
        canRead = false;
        return true;
      }
    };
    const { outbox } = backlog;
    if (outbox.isFull && runtime.monotonicMs() >= this.#nextSweepMs) {
      this.#nextSweepMs = runtime.monotonicMs() + OUTBOX_SWEEP_MS;
      for (const entry of outbox.entries) if (!(await isCurrent(entry.event))) outbox.remove(entry);
      backlog.save();
    }
    await backlog.park(holdsLogTooLong, isCurrent, nowMs);
    if (isDiskLow) report.gaveUp(backlog.discardQueued(holdsLogTooLong, nowMs).map(idOfEvent), DISK_LOW);
  }

  /** Reads the task's details, or returns undefined if the task has ended or the event is outdated. */
  #detailsOf(event: TaskEvent, needsRecipients: boolean): Promise<TaskDetails | undefined> {
    const { partitionId } = this.options;
    const position = Math.max(this.#reading.position, event.position);
    return this.#query(this.#source.taskDetails({ partitionId, position, event, needsRecipients }));
  }

  async #findOverdueTasks(backlog: Backlog): Promise<void> {
    const { partitionId, reportsOverdue, runtime } = this.options;
    const { nowMs, position } = this.#reading;
    // Search only for tasks that were due by the time of the oldest queued event. Otherwise, after an outage, a task could be
    // reported as overdue while the notification of its creation is still queued.
    const untilMs = Math.min(nowMs, this.#queue.oldest?.atMs ?? Infinity);
    const after = backlog.watermark.place;
    if (untilMs < after.dueMs || runtime.monotonicMs() < this.#nextQueryMs) return;
    const limit = OVERDUE_TASKS_PER_QUERY;
    // The watermark is the latest due date that has been checked for overdue tasks. It advances even while overdue notifications
    // are switched off. Switching them on then does not report tasks that became overdue earlier.
    const tasks = reportsOverdue
      ? await this.#query(this.#source.dueTasks({ partitionId, position, after, untilMs, limit }))
      : [];
    const isComplete = tasks === undefined || tasks.length < limit;
    if (isComplete) this.#nextQueryMs = this.#nextReadingMs;
    if (tasks !== undefined) backlog.takeDueTasks(tasks, { nowMs: untilMs, position }, isComplete);
  }

  /**
   * Tries to send one outbox entry to its remaining recipients.
   * @throws if the task cannot be read, or the channel fails for all recipients
   */
  async #attempt(entry: OutboxEntry<TaskEvent>, backlog: Backlog): Promise<void> {
    const { channel, noticeOf, report } = this.options;
    const { event, remaining } = entry;
    const details = await this.#detailsOf(event, channel.needsRecipients);
    if (details === undefined) return backlog.discard(entry);
    if (remaining === undefined) report.unreachable(event, details.recipients);
    const messages = channel
      .messagesOf(noticeOf(event, details), details.recipients)
      .filter(({ recipient }) => remaining?.includes(recipient) ?? true);
    entry.remaining = messages.map(({ recipient }) => recipient);
    for (const message of messages) {
      if (this.#loop.isStopping) return;
      if (!(await this.#loop.send(idOfEvent(event), message))) continue;
      entry.remaining = entry.remaining.filter((each) => each !== message.recipient);
      backlog.save();
    }
    if (entry.remaining.length === 0) return backlog.finish(entry);
    this.#defer(entry, backlog);
  }

  /**
   * Postpones a message that could not be delivered. After more than a day, the message is dropped if other messages have been
   * delivered in the meantime. If none has, the message is kept, and the whole channel counts as blocked.
   */
  #defer(entry: OutboxEntry<TaskEvent>, backlog: Backlog): void {
    const { report, runtime } = this.options;
    const { nowMs } = this.#reading;
    const { sentCount } = this.#loop;
    const previous = this.#deferrals.get(entry) ?? { sinceMs: nowMs, sentCount };
    this.#deferrals.set(entry, { sinceMs: previous.sinceMs, sentCount });
    backlog.outbox.defer(entry, runtime.monotonicMs());
    if (nowMs - previous.sinceMs <= MAX_NOTIFICATION_AGE_MS) return;
    if (sentCount === previous.sentCount)
      return this.#loop.block(`Messages are still deferred, and ${TOO_OLD}`);
    backlog.discard(entry);
    report.gaveUp([idOfEvent(entry.event)], TOO_OLD);
  }
}
