/**
 * Fills in the start times of imported instances, elements, jobs, tasks and incidents afterwards. Some import sources, such as a
 * state dump, do not contain these times (ADR 213).
 */
import type { Tables } from '../../projection/tables.js';
import { changeElement } from '../element-instances/counters.js';
import { changeInstance } from '../process-instances/counters.js';
import type { ProcessInstanceRow } from '../process-instances/row.js';

/**
 * Sets the start time of an imported row.
 * @param key the key of the instance, or of one of its element instances, jobs, user tasks or incidents
 */
export function fillInStart(
  tables: Tables,
  instance: ProcessInstanceRow,
  key: number,
  startedMs: number,
): void {
  // Replace a stored start time if it is missing (0) or later than the new one. A later time may be just the time of the import,
  // which history below feature level 6 has if the start was unknown.
  const replaces = (storedMs: number): boolean => startedMs > 0 && (storedMs === 0 || startedMs < storedMs);
  tables.changes.touch(instance.key, instance.definition);
  // An ordinary update does not write the start time, so the whole row is stored again.
  if (key === instance.key && replaces(instance.startedMs)) {
    changeInstance(tables, instance, { startedMs });
    tables.processInstances.put(instance);
    tables.statements.add('UPDATE instanceStarters SET startedMs = ? WHERE instance = ?', startedMs, key);
  }
  const element = tables.elementInstances.find(key);
  if (element?.instance === instance.key && replaces(element.startedMs)) {
    changeElement(tables, element, { startedMs });
    tables.elementInstances.put(element);
  }
  for (const table of ['jobs', 'userTasks', 'incidents'] as const) {
    const row = tables[table].find(key);
    if (row?.instance !== instance.key || !replaces(row.createdMs)) continue;
    Object.assign(row, { createdMs: startedMs });
    tables.statements.add(`UPDATE ${table} SET createdMs = ? WHERE key = ?`, startedMs, key);
    tables.noted.change(table, key);
  }
}
