/** Records who starts a process instance, and who changes or completes a user task (spec 31 §11, ADR 137). */
import { VALUE_TYPES, type Key, type MessageValue, type UserTaskActorValue } from '@grevy/protocol';
import type { ElementContext } from '../../elements/element.js';
import type { Processing } from '../../kernel/processing.js';
import type { EngineState } from '../../state/engine-state.js';

export type Actor = Pick<UserTaskActorValue, 'username' | 'source'>;

export const NO_ACTOR: Actor = { username: '', source: 'NONE' };

/** Returns the sender of the current command as an actor. The username is empty if the sender is a client application. */
export function senderOf({ command: { sender } }: Processing): Actor {
  if (sender === undefined) return NO_ACTOR;
  return { username: sender.kind === 'user' ? sender.name : '', source: 'SENDER' };
}

/** Returns the username of a message's publisher. It is empty for an inbound connector, whose event has an unknown origin. */
export function publisherOf(processing: Processing, { inbound }: MessageValue): string {
  return inbound.fingerprints.length > 0 ? '' : senderOf(processing).username;
}

/**
 * Returns the actor who completes a user task, which is normally the command's sender. If the command has no sender, the task's
 * assignee is used instead, but only in two cases: the process calls `completed by()`, or the instance has a stored earlier
 * completion, which would otherwise be mistaken for the latest.
 */
export function completerOf({ processing, process, value }: ElementContext, assignee: string): Actor {
  const { state, command } = processing;
  if (command.sender !== undefined) return senderOf(processing);
  const isNeeded = process.readsCompleters || state.taskCompletions.has(value.processInstanceKey);
  return isNeeded ? { username: assignee, source: 'ASSIGNEE' } : NO_ACTOR;
}

export function writeActor(
  { processing, key, value: { processInstanceKey } }: ElementContext,
  intent: 'CHANGE_REQUESTED' | 'COMPLETED',
  actor: Actor,
): void {
  if (actor.source === 'NONE') return;
  const value = VALUE_TYPES.USER_TASK_ACTOR.value.create({ processInstanceKey, ...actor });
  processing.event('USER_TASK_ACTOR', intent, key, value);
}

/** The username of the person who has started the root instance; empty if no person has. */
export function starterOf(state: EngineState, processInstanceKey: Key): string {
  return state.elementInstances.get(state.rootOf(processInstanceKey))?.value.startedBy ?? '';
}
