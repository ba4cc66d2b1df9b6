/**
 * USER_TASK_ACTOR (ADR 137): records who changes a user task, and who has completed it. The value type is Grevy's own. A record
 * has the key of an element instance.
 */
import { NO_KEY } from '../key.js';
import type { Infer } from '../schema/description.js';
import { event } from '../schema/intents.js';
import { object } from '../schema/object.js';

/**
 * The sources of an actor's username. Without authentication, the assignee counts as the actor. The indexes are stored, so only
 * append to this list.
 */
export const ACTOR_SOURCES = ['NONE', 'SENDER', 'ASSIGNEE'] as const;

/** The last completion of a user task. */
export const taskCompletion = object((field) => ({
  elementId: field.identifier(),
  /** The user who completed the task; empty if no person has completed it. */
  username: field.identifier(''),
}));
export type TaskCompletion = Infer<typeof taskCompletion>;

export const userTaskActor = object((field) => ({
  processInstanceKey: field.key(NO_KEY),
  /** The actor's username. It is empty for a program, and if the source is the assignee but the task has none. */
  username: field.identifier(''),
  source: field.enumeration(ACTOR_SOURCES, 'NONE'),
  /** In MIGRATED, the scope's completions with the element IDs of the new definition. */
  completions: field.listOf(taskCompletion),
}));
export type UserTaskActorValue = Infer<typeof userTaskActor>;

export const userTaskActorIntents = {
  /** Records the actor who requested the change of a native user task that has just begun. */
  CHANGE_REQUESTED: event(0),
  COMPLETED: event(1),
  /** The completions that are stored in a scope get the element IDs of the migration's target definition. */
  MIGRATED: event(2),
} as const;
