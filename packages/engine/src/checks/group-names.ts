/** Checks whether partition 1 has stored groups whose names have not been distributed (ADR 137). */
import { NO_KEY, VALUE_TYPES } from '@grevy/protocol';
import { unpublishedGroups } from '../commands/group-names/named-groups.js';
import type { EngineState } from '../state/engine-state.js';
import type { DueCommand } from './due-command.js';

/**
 * Returns the command that sends the other partitions the group names that they do not have yet, or undefined if there are none.
 */
export function dueGroupNames(state: EngineState): DueCommand | undefined {
  const [first] = unpublishedGroups(state, NO_KEY);
  if (first === undefined) return undefined;
  const value = VALUE_TYPES.GROUP_NAMES.value.create({});
  return { valueType: 'GROUP_NAMES', intent: 'PUBLISH', key: NO_KEY, value };
}
