/** VARIABLE events; former values are kept as long as their instance. */
import { MAX_INLINE_VALUE_LENGTH } from '../limits.js';
import { UNKNOWN_AUTHOR, type Author } from './authors.js';
import type { Tables } from './tables.js';
import type { ProjectedEvent } from './projected-event.js';

export function applyVariable(
  tables: Tables,
  event: ProjectedEvent<'VARIABLE'>,
  { actor, job }: Author = UNKNOWN_AUTHOR,
): void {
  const { key, value, intent, timestamp, position } = event;
  if (intent === 'MIGRATED') return;
  tables.changes.touch(value.processInstanceKey, value.processDefinitionKey);
  const isTruncated = value.value.length > MAX_INLINE_VALUE_LENGTH;
  const current = {
    value: isTruncated ? value.value.slice(0, MAX_INLINE_VALUE_LENGTH) : value.value,
    isTruncated: isTruncated ? 1 : 0,
    changedMs: timestamp,
    since: position,
    actor,
    job,
  };
  const known = tables.variables.find(key);
  if (known === undefined) {
    tables.variables.put({
      key,
      instance: value.processInstanceKey,
      scope: value.scopeKey === value.processInstanceKey ? null : value.scopeKey,
      name: tables.names.idOf(value.name),
      ...current,
    });
  } else {
    tables.statements.add(
      `INSERT OR REPLACE INTO formerValues (variable, since, changedMs, value, isTruncated, actor, job)
       VALUES (?, ?, ?, ?, ?, ?, ?)`,
      key,
      known.since,
      known.changedMs,
      known.value,
      known.isTruncated,
      known.actor,
      known.job,
    );
    if (known.isTruncated === 1) tables.statements.add('DELETE FROM largeValues WHERE key = ?', key);
    tables.variables.change(known, current);
  }
  if (isTruncated) {
    tables.statements.add('INSERT OR REPLACE INTO largeValues (key, value) VALUES (?, ?)', key, value.value);
  }
}
