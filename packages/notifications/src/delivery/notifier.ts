/**
 * The loop that sends the notifications of one partition through one channel, one after the other (ADR 210).
 *
 * Invariants:
 *  1. A notification leaves the backlog only when it is sent, rejected for good, outdated, or given up with an error in the log.
 *  2. Each attempt reads the task again, so a task that has ended in the meantime is not reported.
 */
import { MIN_SKIPPED_POSITIONS } from '@grevy/protocol';
import type { Channel } from '../channels/channel.js';
import type { Notice } from '../channels/notice.js';
import {
  FAILURES_BEFORE_BLOCKED,
  MAX_LAG_RECORDS,
  MAX_NOTIFICATION_AGE_MS,
  MAX_QUEUED_RECORDS,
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
  /** Opens the source. The signal aborts when the notifier has stopped. */
  readonly openSource: (signal: AbortSignal) => TaskSource;
  readonly reportsOverdue: boolean;
  /** By the system's clock. The first start with notifications reports nothing from before this time. */
  readonly brokerStartedAt: number;
}

const TOO_FAR_BEHIND = `disk space is low, and the log has kept ${MAX_LAG_RECORDS} records for them (MAX_LAG_RECORDS)`;

export class Notifier {
  readonly #queue = new EventQueue();
  readonly #loop: DeliveryLoop;
  readonly #source: TaskSource;
  /** Undefined until the partition has been read once. */
  #backlog: Backlog | undefined;
  #reading: PartitionReading = { nowMs: 0, position: -1, isDiskLow: false };
  /** Whether no query has waited for the read model to reach the reading's position yet. */
  #isReadingNew = false;
  /** Monotonic times. */
  #nextReadingMs = -Infinity;
  #nextQueryMs = -Infinity;

  constructor(private readonly options: NotifierOptions) {
    this.#loop = new DeliveryLoop(options);
    this.#source = options.openSource(this.#loop.signal);
    this.#loop.start(
      () => this.#step(),
      () => this.#queue.length + (this.#backlog?.outbox.entries.length ?? 0),
    );
  }

  /**
   * Takes the events of the next record. The function is called only if there is capacity for them.
   * @throws {Error} when there is none; the broker passes the record again later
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
    this.#giveUpOldEvents(backlog);
    const { outbox } = backlog;
    const isIdle = () => outbox.next(runtime.monotonicMs()) === undefined;
    if (isIdle() && outbox.isFull) {
      this.options.controller.reportBlocked?.('The outbox is full of deferred messages (MAX_OUTBOX_LENGTH).');
      return OVERDUE_CHECK_MS;
    }
    if (isIdle()) await this.#findOverdueTasks(backlog);
    if (isIdle()) backlog.takeFromQueue(this.#reading.nowMs);
    const entry = outbox.next(runtime.monotonicMs());
    if (entry !== undefined) await this.#attempt(entry, backlog);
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
   * Under a bulk load, the first query of a reading waits for the read model. The reading's time begins after that wait, or else
   * each notification would need a new reading, and wait again.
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
    // A partition takes commands before its exporters are open, so the history ends with the start of the broker.
    const beforeMs = nowMs - (runtime.now() - brokerStartedAt);
    const state = { history: { position, beforeMs }, watermark: { dueMs: beforeMs }, outbox: [] };
    const backlog = new Backlog(state, this.#queue, controller);
    backlog.save();
    return backlog;
  }

  /** Age counts only while the channel fails. A server that was down for a weekend still sends what is pending. */
  #giveUpOldEvents(backlog: Backlog): void {
    const { report } = this.options;
    const { nowMs, position, isDiskLow } = this.#reading;
    const isTooFarBehind = (event: TaskEvent) =>
      position - event.position > MAX_LAG_RECORDS && position - event.position <= MIN_SKIPPED_POSITIONS;
    if (isDiskLow) report.gaveUp(backlog.discardQueued(isTooFarBehind, nowMs).map(idOfEvent), TOO_FAR_BEHIND);
    if (!this.#loop.isChannelDown) return;
    const entries = backlog.outbox.entries.filter(({ event }) => this.#isTooOld(event));
    for (const entry of entries) backlog.discard(entry);
    const queued = backlog.discardQueued((event) => this.#isTooOld(event), nowMs);
    report.gaveUp([...entries.map(({ event }) => event), ...queued].map(idOfEvent), TOO_OLD);
  }

  #isTooOld({ atMs }: TaskEvent): boolean {
    return this.#reading.nowMs - atMs > MAX_NOTIFICATION_AGE_MS;
  }

  async #findOverdueTasks(backlog: Backlog): Promise<void> {
    const { partitionId, reportsOverdue, runtime } = this.options;
    const { nowMs, position } = this.#reading;
    // After an outage, a task is reported as new before it is reported as overdue.
    const untilMs = Math.min(nowMs, this.#queue.oldest?.atMs ?? Infinity);
    const after = backlog.watermark.place;
    if (untilMs < after.dueMs || runtime.monotonicMs() < this.#nextQueryMs) return;
    const limit = OVERDUE_TASKS_PER_QUERY;
    // The watermark also moves while the event is switched off, so that switching it on does not report the past.
    const tasks = reportsOverdue
      ? await this.#query(this.#source.dueTasks({ partitionId, position, after, untilMs, limit }))
      : [];
    const isComplete = tasks === undefined || tasks.length < limit;
    if (isComplete) this.#nextQueryMs = this.#nextReadingMs;
    if (tasks !== undefined) backlog.takeDueTasks(tasks, { nowMs: untilMs, position }, isComplete);
  }

  /** @throws when the task cannot be read, or the channel fails for all recipients */
  async #attempt(entry: OutboxEntry<TaskEvent>, backlog: Backlog): Promise<void> {
    const { partitionId, channel, noticeOf, report, runtime } = this.options;
    const { event, remaining } = entry;
    const position = Math.max(this.#reading.position, event.position);
    const { needsRecipients } = channel;
    const details = await this.#query(
      this.#source.taskDetails({ partitionId, position, event, needsRecipients }),
    );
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
    const attempts = backlog.outbox.defer(entry, runtime.monotonicMs());
    if (attempts < FAILURES_BEFORE_BLOCKED || !this.#isTooOld(event)) return;
    backlog.discard(entry);
    report.gaveUp([idOfEvent(event)], TOO_OLD);
  }
}
