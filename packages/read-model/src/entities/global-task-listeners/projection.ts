/** Projects the events of global task listeners. Every partition repeats them, so only the events of the first partition count. */
import type { GlobalListenerValue } from '@grevy/protocol';
import type { ProjectedEvent } from '../../projection/projected-event.js';
import type { Projector } from '../../projection/projector.js';
import type { Tables } from '../../projection/tables.js';

const FIRST_PARTITION = 1;

export type GlobalListenerEvents = 'GLOBAL_LISTENER' | 'GLOBAL_LISTENER_BATCH';

export function projectGlobalListeners(tables: Tables): Projector<GlobalListenerEvents> {
  return {
    GLOBAL_LISTENER: (event) => applyGlobalListener(tables, event),
    GLOBAL_LISTENER_BATCH: ({ partitionId, value }) =>
      replaceGlobalListeners(tables, partitionId, ['CONFIGURATION'], value.listeners),
  };
}

export function applyGlobalListener(
  tables: Tables,
  { intent, value, partitionId }: ProjectedEvent<'GLOBAL_LISTENER'>,
): void {
  if (partitionId !== FIRST_PARTITION) return;
  if (intent === 'DELETED') tables.statements.add('DELETE FROM globalListeners WHERE id = ?', value.id);
  else put(tables, value);
}

/** Replaces the stored global listeners that come from the given sources (the API or the configuration) with `listeners`. */
export function replaceGlobalListeners(
  tables: Tables,
  partitionId: number,
  sources: readonly GlobalListenerValue['source'][],
  listeners: readonly GlobalListenerValue[],
): void {
  if (partitionId !== FIRST_PARTITION) return;
  for (const source of sources) tables.statements.add('DELETE FROM globalListeners WHERE source = ?', source);
  for (const listener of listeners) put(tables, listener);
}

function put({ statements }: Tables, listener: GlobalListenerValue): void {
  const { id, type, eventTypes, retries, afterNonGlobal, priority, source } = listener;
  statements.add(
    'INSERT OR REPLACE INTO globalListeners (id, type, eventTypes, retries, afterNonGlobal, priority, source) VALUES (?, ?, ?, ?, ?, ?, ?)',
    id,
    type,
    JSON.stringify(eventTypes),
    retries,
    Number(afterNonGlobal),
    priority,
    source,
  );
}
