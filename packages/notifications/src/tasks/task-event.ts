/** An event of a user task that people are notified of. It has no names or addresses: those are read when it is sent. */

interface EventOfTask {
  readonly taskKey: string;
  /** The log position that the read model must reach before the task is queried. */
  readonly position: number;
  /** The engine's time, in epoch milliseconds. */
  readonly atMs: number;
}

/** The task has been offered to its candidates, or has got an assignee. */
export interface AssignmentEvent extends EventOfTask {
  readonly kind: 'new' | 'assigned';
  /** The assignee, or an empty string for none. The event is outdated if the task's assignee has changed since. */
  readonly assignee: string;
  /** The user who has caused the event, and is therefore not notified of it. */
  readonly actor: string | undefined;
}

export interface OverdueEvent extends EventOfTask {
  readonly kind: 'overdue';
  /** The due date. The event is outdated if the task's due date has changed since. */
  readonly dueMs: number;
}

export type TaskEvent = AssignmentEvent | OverdueEvent;

/** Returns an event's id, which is the same across retries and brokers. An overdue event has one id for each due date. */
export function idOfEvent(event: TaskEvent): string {
  return [event.kind, event.taskKey, event.kind === 'overdue' ? event.dueMs : event.position].join('-');
}
