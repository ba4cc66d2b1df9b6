/** When the timer start events of a definition run next. */
import type { StartTimer } from '@grevy/api';
import type { Access } from '@grevy/protocol';
import type { TimerRow } from '../entities/event-subscriptions/row.js';
import { READ_DEFINITIONS } from '../search/permissions.js';
import type { Database } from '../storage/sqlite.js';
import { type AboutDefinition, hasNoValues, type QueryDefinition } from './query-definition.js';
import { dateOf, isDefinitionVisible, keyOf, keyTextOf } from './result-rows.js';

export const START_TIMERS: QueryDefinition<AboutDefinition, readonly StartTimer[]> = {
  permission: READ_DEFINITIONS,
  run: startTimers,
  merge: async (query, shards) => (await shards.askAll(query)).flat(),
  mask: hasNoValues,
};

function startTimers(
  database: Database,
  { processDefinitionKey }: AboutDefinition,
  access: Access,
): readonly StartTimer[] {
  if (!isDefinitionVisible(database, processDefinitionKey, access)) return [];
  return database
    .prepare<Pick<TimerRow, 'key' | 'targetElementId' | 'dueMs' | 'repetitions'>>(
      `SELECT key, targetElementId, dueMs, repetitions FROM timers
       WHERE definition = ? AND instance IS NULL ORDER BY dueMs`,
    )
    .all(keyOf(processDefinitionKey))
    .map(({ key, targetElementId, dueMs, repetitions }) => ({
      timerKey: keyTextOf(key),
      elementId: targetElementId,
      dueDate: dateOf(dueMs),
      repetitions,
    }));
}
