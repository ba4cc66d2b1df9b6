/** Imports the history of another installation, with one command per partition (spec 37 §8). A request can safely be repeated. */
import {
  asItems,
  FEATURE_LEVELS,
  isDefinitionEntry,
  keyOfHistoryEntry,
  keyToText,
  NO_KEY,
  partitionOfKey,
  tenantOfHistoryEntry,
  VALUE_TYPES,
  type HistoryEntry,
} from '@grevy/protocol';
import { invalidArgument, unavailable } from '../errors.js';
import { administratorCommand, requireTenants } from './import-access.js';

export const importHistory = administratorCommand(
  async (given: readonly HistoryEntry[], caller, { bus, commands, partitions }) => {
    const isUpgraded = (bus.topology()?.lowerFeatureLevel ?? Infinity) >= FEATURE_LEVELS.GREVY_1_1;
    const entries = isUpgraded ? given : given.flatMap(withoutNewTimes);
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
      const value = VALUE_TYPES.HISTORY.value.create({ entries: asItems(own) });
      if (own.length > 0)
        await commands.sendTo(
          partitionId,
          { valueType: 'HISTORY', intent: 'IMPORT', key: NO_KEY, value },
          caller,
        );
    }
  },
);

/**
 * Removes the timestamps that cannot be stored until a rolling upgrade has reached feature level 6. Importing the history again
 * after the upgrade adds them.
 */
function withoutNewTimes(entry: HistoryEntry): readonly HistoryEntry[] {
  if (entry.type === 'START') return [];
  return [entry.type === 'INCIDENT' ? { ...entry, value: { ...entry.value, resolvedMs: 0 } } : entry];
}
