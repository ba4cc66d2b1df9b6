/**
 * The notifications that a partition has yet to send on one channel: the events that are still in the log, and those already
 * moved to the outbox.
 * Invariant: a log position is acknowledged only together with the resulting outbox and the watermark of reported overdue tasks.
 * The next leader therefore loses no notification.
 */
import type { ExporterController } from '@grevy/exporter-api';
import { BoundedMap } from '@grevy/runtime';
import { MAX_REMEMBERED } from '../limits.js';
import { idOfEvent, type TaskEvent } from '../tasks/task-event.js';
import type { DueTask, PartitionReading } from '../tasks/task-source.js';
import type { EventQueue } from './event-queue.js';
import { Outbox, type OutboxEntry } from './outbox.js';
import { OverdueWatermark } from './overdue-watermark.js';
import { encodeState, type History, type StoredState } from './stored-state.js';

export class Backlog {
  readonly outbox: Outbox<TaskEvent>;
  readonly watermark: OverdueWatermark;
  readonly #history: History;
  /**
   * The overdue notifications that have already been handled. They are kept to avoid duplicates, because the same overdue task
   * can be found twice: by a query of the read model, and through a queued log record.
   */
  readonly #reportedOverdue = new BoundedMap<string, true>(MAX_REMEMBERED);

  constructor(
    { history, watermark, outbox }: StoredState,
    private readonly queue: EventQueue,
    private readonly controller: ExporterController,
  ) {
    this.#history = history;
    this.watermark = new OverdueWatermark(watermark);
    this.outbox = new Outbox(outbox, idOfEvent);
  }

  /** Moves the notifications of the oldest record that has any into the outbox. */
  takeFromQueue(nowMs: number): void {
    if (this.queue.length === 0) return;
    let events: readonly TaskEvent[] = [];
    while (events.length === 0 && this.queue.length > 0) events = this.#shift(nowMs);
    for (const event of events) this.outbox.add(event);
    this.save();
  }

  /**
   * Moves the oldest queued notifications into the outbox until it is full, so that their records can be compacted.
   * @param isCurrent returns whether an event is still worth sending, and never rejects
   */
  async park(
    isTooOld: (event: TaskEvent) => boolean,
    isCurrent: (event: TaskEvent) => Promise<boolean>,
    nowMs: number,
  ): Promise<void> {
    const { queue, outbox } = this;
    let { freeLength } = outbox;
    if (freeLength <= 0) return;
    while (freeLength > 0 && queue.oldest !== undefined && isTooOld(queue.oldest)) {
      // The log record stays in the queue until `isCurrent` has checked all its events. If it were removed first and the queue
      // became empty, the exporter would acknowledge its position before its events are in the outbox.
      const current = new Set<TaskEvent>();
      for (const event of queue.eventsOfOldest) if (await isCurrent(event)) current.add(event);
      for (const event of this.#shift(nowMs).filter((each) => current.has(each)))
        freeLength -= outbox.add(event);
    }
    this.save();
  }

  /**
   * Puts the overdue tasks that a query has found into the outbox. If there are none, the state is not saved, so that an idle
   * partition writes nothing.
   */
  takeDueTasks(
    tasks: readonly DueTask[],
    { nowMs: atMs, position }: Pick<PartitionReading, 'nowMs' | 'position'>,
    isComplete: boolean,
  ): void {
    this.watermark.advance(tasks, atMs, isComplete);
    for (const task of tasks) {
      const event = { kind: 'overdue', ...task, position, atMs } as const;
      if (!this.#reportedOverdue.has(idOfEvent(event))) this.outbox.add(event);
    }
    if (tasks.length > 0) this.save();
  }

  /** Removes an entry whose recipients have all been dealt with. */
  finish(entry: OutboxEntry<TaskEvent>): void {
    if (entry.event.kind === 'overdue') this.#reportedOverdue.set(idOfEvent(entry.event), true);
    this.discard(entry);
  }

  discard(entry: OutboxEntry<TaskEvent>): void {
    this.outbox.remove(entry);
    this.save();
  }

  /**
   * Removes the events that are too old from the beginning of the queue. Returns the removed events for which a notification
   * would have been sent.
   */
  discardQueued(isTooOld: (event: TaskEvent) => boolean, nowMs: number): readonly TaskEvent[] {
    const { queue } = this;
    const lengthBefore = queue.length;
    const events: TaskEvent[] = [];
    while (queue.oldest !== undefined && isTooOld(queue.oldest)) events.push(...this.#shift(nowMs));
    if (queue.length < lengthBefore) this.save();
    return events;
  }

  save(): void {
    const { controller } = this;
    const metadata = encodeState({
      history: this.#history,
      watermark: this.watermark.place,
      outbox: this.outbox.entries,
    });
    controller.updateLastExportedRecordPosition(this.queue.takenPosition, metadata);
    // The call above ignores the metadata if the position is unchanged, so the metadata is also stored separately. It can change
    // without a new log record, for example when a task becomes overdue.
    controller.replaceMetadata?.(metadata);
  }

  #shift(nowMs: number): readonly TaskEvent[] {
    const { position, beforeMs } = this.#history;
    return this.queue.shift().filter((event) => {
      if (event.position <= position && event.atMs < beforeMs) return false;
      if (event.kind !== 'overdue') return true;
      return this.watermark.observe(event, nowMs) && !this.#reportedOverdue.has(idOfEvent(event));
    });
  }
}
