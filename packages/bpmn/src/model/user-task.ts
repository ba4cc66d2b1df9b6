/** The definition of a user task that has `zeebe:userTask` (spec 31 §1). */
import type { Expression } from './expression.js';
import type { JobDefinition, TaskHeader, UserTaskDefinition } from './job-definition.js';

export type TaskListenerEvent = 'creating' | 'assigning' | 'updating' | 'completing' | 'canceling';

export interface NativeUserTaskDefinition extends UserTaskDefinition {
  /** The priority, which must evaluate to a number. If undefined, the default priority applies. */
  readonly priority: Expression | undefined;
  readonly headers: readonly TaskHeader[];
  /** The task listeners of each event, in document order. */
  readonly listeners: Readonly<Record<TaskListenerEvent, readonly JobDefinition[]>>;
}
