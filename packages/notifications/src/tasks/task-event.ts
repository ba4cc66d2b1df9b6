/** An event of a user task that people are notified of. It has no names or addresses: those are read when it is sent. */

interface EventOfTask {
  readonly taskKey: string;
  /** The read model must have this position of the log before it is asked about the task. */
  readonly position: number;
  /** The engine's time, in epoch milliseconds. */
  readonly atMs: number;
}

/** The task has been offered to its candidates, or has got an assignee. */
export interface AssignmentEvent extends EventOfTask {
  readonly kind: 'new' | 'assigned';
  /** Empty for none. If the task has another assignee by now, the event is outdated. */
  readonly assignee: string;
  /** The user who has caused the event, and is therefore not notified of it. */
  readonly actor: string | undefined;
}

export interface OverdueEvent extends EventOfTask {
  readonly kind: 'overdue';
  /** If the task has another due date by now, the event is outdated. */
  readonly dueMs: number;
}

export type TaskEvent = AssignmentEvent | OverdueEvent;

/** It stays the same in retries and on other brokers. A task is overdue once for each due date. */
export function idOfEvent(event: TaskEvent): string {
  return [event.kind, event.taskKey, event.kind === 'overdue' ? event.dueMs : event.position].join('-');
}
