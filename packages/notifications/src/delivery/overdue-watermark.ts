/**
 * Decides when a user task is reported as overdue, without state per task (ADR 210). It stores only a watermark: all open tasks
 * that were due up to that time have been reported. Queries of the read model find the tasks that become due later. If a task is
 * given a due date before the watermark, no query would find it, so it is reported at once.
 */
import type { OverdueEvent } from '../tasks/task-event.js';
import type { DuePlace, DueTask } from '../tasks/task-source.js';

export class OverdueWatermark {
  #place: DuePlace;

  constructor(place: DuePlace) {
    this.#place = place;
  }

  get place(): DuePlace {
    return this.#place;
  }

  /**
   * Advances the watermark (the due date up to which user tasks have been checked) past the tasks that a query has returned.
   * @param isComplete whether the query returned all tasks that are due up to `untilMs`
   */
  advance(tasks: readonly DueTask[], untilMs: number, isComplete: boolean): void {
    this.#place = (isComplete ? undefined : tasks.at(-1)) ?? { dueMs: untilMs };
  }

  /**
   * Takes note of a due date that a record has set. Returns true if the task must be reported now, because it is overdue and its
   * due date lies before the watermark, where no later query will find it.
   */
  observe(event: OverdueEvent, nowMs: number): boolean {
    if (!this.#hasPassed(event)) return false;
    if (event.dueMs <= nowMs) return true;
    // The due date is in the future but before the watermark, which happens only if the clock was set back. Move the watermark
    // back, so that the task is still reported when it becomes due.
    this.#place = { dueMs: event.dueMs - 1 };
    return false;
  }

  #hasPassed({ dueMs, taskKey }: DueTask): boolean {
    const place = this.#place;
    if (dueMs !== place.dueMs) return dueMs < place.dueMs;
    return place.taskKey === undefined || BigInt(taskKey) <= BigInt(place.taskKey);
  }
}
