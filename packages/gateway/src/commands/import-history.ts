/** Imports the history of another installation, with one command per partition (spec 37 §8). A request can safely be repeated. */
import {
  asItems,
  isDefinitionEntry,
  keyOfHistoryEntry,
  keyToText,
  partitionOfKey,
  tenantOfHistoryEntry,
  type HistoryEntry,
} from '@grevy/protocol';
import { invalidArgument, unavailable } from '../errors.js';
import { administratorCommand, requireTenants } from './import-access.js';
import { newCommand } from '../routing/record-command.js';

export const importHistory = administratorCommand(
  async (entries: readonly HistoryEntry[], caller, { commands, partitions }) => {
    requireTenants(caller, [...new Set(entries.map(tenantOfHistoryEntry))]);
    const ids = partitions.current()?.ids;
    if (ids === undefined)
      throw unavailable('Expected to import history, but the partitions are not known yet');
    const partitionOf = (entry: HistoryEntry): number => partitionOfKey(keyOfHistoryEntry(entry));
    const stray = entries.find((entry) => !isDefinitionEntry(entry) && !ids.includes(partitionOf(entry)));
    if (stray !== undefined) {
      throw invalidArgument(
        `Expected to import the history of key '${keyToText(keyOfHistoryEntry(stray))}', but there is no partition ${partitionOf(stray)}`,
      );
    }
    for (const partitionId of ids) {
      const own = entries.filter((entry) => isDefinitionEntry(entry) || partitionOf(entry) === partitionId);
      const command = newCommand('HISTORY', 'IMPORT', { entries: asItems(own) });
      if (own.length > 0) await commands.sendTo(partitionId, command, caller);
    }
  },
);
