/**
 * Decides when a user task is reported as overdue, without state per task (ADR 210). It stores only a watermark, which is a due
 * date. Open tasks that were due up to the watermark have been reported, and a query of the read model finds the later ones. That
 * query would miss a task that gets a due date before the watermark, so such a task is reported when the date is set.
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
   * Advances the watermark past the tasks that a query has returned.
   * @param isComplete whether these are all tasks up to `untilMs`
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
