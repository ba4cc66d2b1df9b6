/**
 * Stores who has completed the user tasks of a scope, by the scope's element instance key (ADR 137). A completion is stored in
 * the task's own element instance and in every enclosing scope, until that instance ends.
 */
import { taskCompletion } from '@grevy/protocol';
import { object } from '@grevy/protocol/schema';

export const taskCompletions = object((field) => ({
  /** The completions, latest last. Each element id has at most one, so that a loop does not make the list grow. */
  completions: field.listOf(taskCompletion),
}));
