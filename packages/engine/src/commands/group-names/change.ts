/** GROUP_NAMES CHANGE: partition 1 distributes the IDs and names of groups to all partitions (ADR 137). */
import { VALUE_TYPES, type GroupNamesValue, type Key, type NamedGroup } from '@grevy/protocol';
import { acknowledgeDistribution, distribute } from '../../behaviours/partitions/command-distribution.js';
import type { Processing } from '../../kernel/processing.js';
import type { CommandHandler } from '../handler.js';
import { beginResolvingOpenTasks } from './resolve-open-tasks.js';

/**
 * Stores the names of groups on this partition, and distributes the change to the other partitions.
 * @param key the record key of this change, which must be higher than that of the previous change
 */
export function distributeGroupNames(
  processing: Processing,
  key: Key,
  origin: GroupNamesValue['origin'],
  groups: readonly NamedGroup[],
): void {
  const value = VALUE_TYPES.GROUP_NAMES.value.create({ groups, origin });
  applyChange(processing, key, value);
  distribute(processing, key, {
    valueType: 'GROUP_NAMES',
    intent: 'CHANGE',
    commandValue: { type: 'GROUP_NAMES', value },
  });
}

export const changeGroupNames: CommandHandler<'GROUP_NAMES'> = {
  process(processing, command) {
    // A change arrives twice if its acknowledgement was late. It is applied only if it is newer than the last one, so that a
    // duplicate cannot undo later changes.
    if (command.key > processing.state.groupNames.status.lastChangeKey)
      applyChange(processing, command.key, command.value);
    else processing.reject('ALREADY_EXISTS', 'This change of the names of groups has been applied before');
    acknowledgeDistribution(processing, command);
  },
};

function applyChange(processing: Processing, key: Key, value: GroupNamesValue): void {
  processing.event('GROUP_NAMES', 'CHANGED', key, value);
  if (value.origin === 'END_OF_UPGRADE') beginResolvingOpenTasks(processing);
}
