/** Projects VARIABLE events, and the inputs that migrations drop. Former values are kept as long as their process instance. */
import {
  isDocumentCreated,
  JsonList,
  type JsonText,
  type Key,
  type RecordOf,
  VariableWriters,
} from '@grevy/protocol';
import { MAX_CHECKED_TASKS, MAX_INLINE_VALUE_LENGTH } from '../../limits.js';
import type { ProjectedEvent } from '../../projection/projected-event.js';
import type { ProjectionStart, Projector } from '../../projection/projector.js';
import type { Tables } from '../../projection/tables.js';
import { WHOLE_VALUE } from '../../search/variable-value.js';
import { rowsByInstance } from '../../storage/variables/relations.js';
import { noteDocumentsOfInstance } from '../document-references/projection.js';
import { type Author, Authors, UNKNOWN_AUTHOR } from './authors.js';
import { applyDocument } from './document-projection.js';
import type { StoredList } from './stored-lists.js';

type VariableEvent = ProjectedEvent<'VARIABLE'>;

/**
 * SQL that preserves a variable's large old value when it is overwritten. The value is kept if a user task ended with it, if the
 * instance has too many user tasks to check that, or if a person submitted it to start the instance. `?1` is the variable, `?2`
 * its instance, `?3` and `?4` the log positions between which the value was current, and `?5` the time of the overwrite.
 */
const KEEP_SUBMITTED_VALUE = `
  INSERT OR IGNORE INTO largeFormerValues (variable, since, value)
  SELECT key, ?3, ${WHOLE_VALUE} FROM (SELECT ?1 AS key, 1 AS isTruncated, NULL AS value) variables
  WHERE EXISTS (SELECT 1 FROM userTasks WHERE instance = ?2 LIMIT 1 OFFSET ${MAX_CHECKED_TASKS}) OR EXISTS (
    SELECT 1 FROM userTasks t CROSS JOIN elementInstances e ON e.key = t.elementInstance
    WHERE t.instance = ?2 AND coalesce(e.until, ?4) > ?3 AND (e.until < ?4 OR t.endedMs < ?5)) OR EXISTS (
    SELECT 1 FROM instanceStarters s CROSS JOIN processInstances i ON i.key = s.instance WHERE s.instance = ?2 AND i.since > ?3)`;

/**
 * SQL that marks the variables with the names `?3` in the scope `?2` as removed. Only variables that were created before the log
 * position `?4` are marked, because the same transaction may have created one with such a name again afterwards.
 */
const DROP_INPUTS = `
  INSERT OR IGNORE INTO droppedInputs (variable, instance, since)
  SELECT v.key, v.instance, ?4 FROM ${rowsByInstance('v')} CROSS JOIN names n ON n.id = v.name
  WHERE v.instance = ?1 AND v.scope = ?2 AND v.since < ?4 AND n.name IN (SELECT value FROM json_each(?3))`;

const DROP_VARIABLE = 'INSERT OR IGNORE INTO droppedInputs (variable, instance, since) VALUES (?, ?, ?)';

export function projectVariables(
  tables: Tables,
  { position }: ProjectionStart,
): Projector<'VARIABLE' | 'PROCESS_INSTANCE_MIGRATION'> {
  const authors = new Authors(tables, position);
  const writers = new VariableWriters();
  const withWriter = (event: RecordOf<'VARIABLE'>, { actor, job }: Author): Author => ({
    actor,
    job,
    writer: writers.of(event, job),
  });
  const apply = (event: RecordOf<'VARIABLE'>) =>
    applyVariable(tables, event, withWriter(event, authors.of(event)));
  return {
    everyRecord: (record) => {
      authors.apply(record);
      writers.apply(record);
    },
    VARIABLE: (event) => {
      if (!isDocumentCreated(event)) return apply(event);
      const author = authors.ofDocument(event);
      applyDocument(tables, event, author && withWriter(event, author)).forEach(apply);
    },
    PROCESS_INSTANCE_MIGRATION: (event) => {
      if (event.intent === 'INPUTS_DROPPED') dropInputs(tables, event);
    },
  };
}

function dropInputs(
  tables: Tables,
  { key, value, position }: ProjectedEvent<'PROCESS_INSTANCE_MIGRATION'>,
): void {
  const { processInstanceKey, targetProcessDefinitionKey, droppedInputs } = value;
  tables.changes.touch(processInstanceKey, targetProcessDefinitionKey);
  tables.statements.add(DROP_INPUTS, processInstanceKey, key, JSON.stringify(droppedInputs), position);
}

export function applyVariable(tables: Tables, event: VariableEvent, author = UNKNOWN_AUTHOR): void {
  noteDocumentsOfInstance(tables, event);
  if (event.intent !== 'CREATED' && event.intent !== 'MIGRATED') makeRow(tables, event.key);
  switch (event.intent) {
    case 'CREATED':
    case 'UPDATED':
      return writeValue(tables, event, author, event.value.value);
    case 'LIST_UPDATED':
      return applyWholeList(tables, event, author);
    case 'ITEM_UPDATED': {
      const stored = tables.lists.cached(event.key) ?? tables.lists.load(event.key);
      // Ignore the item if its list is missing or too short, which can happen if the read model has missed earlier records.
      if (stored === undefined || event.value.itemIndex > stored.list.size) return;
      return writeItem(tables, event, author, stored, event.value.value);
    }
    case 'DELETED':
      tables.changes.touch(event.value.processInstanceKey, event.value.processDefinitionKey);
      return tables.statements.add(DROP_VARIABLE, event.key, event.value.processInstanceKey, event.position);
    case 'MIGRATED':
  }
}

/** Moves a variable out of its document, because only rows can change. */
function makeRow({ variables, documents }: Tables, key: Key): void {
  const member = variables.find(key) === undefined ? documents.take(key) : undefined;
  if (member !== undefined) variables.put(member);
}

function applyWholeList(tables: Tables, event: VariableEvent, author: Author): void {
  const { key, value } = event;
  const list = JsonList.of(value.value);
  const stored = tables.lists.cached(key);
  const item = list?.at(value.itemIndex);
  if (stored?.isSplit === true && item !== undefined) return writeItem(tables, event, author, stored, item);
  writeValue(tables, event, author, value.value);
  if (list !== undefined) tables.lists.set(key, { list, isSplit: false });
}

function writeItem(
  tables: Tables,
  event: VariableEvent,
  author: Author,
  stored: StoredList,
  item: JsonText,
): void {
  const { key, value } = event;
  const list = stored.list.with(value.itemIndex, item);
  const isSplit = list.textLength > MAX_INLINE_VALUE_LENGTH;
  writeRow(tables, event, author, list.textStart(MAX_INLINE_VALUE_LENGTH), isSplit);
  const insert = (text: JsonText, place: number) =>
    tables.statements.add(
      'INSERT OR REPLACE INTO listItems (variable, place, item) VALUES (?, ?, ?)',
      key,
      place,
      text,
    );
  if (isSplit && stored.isSplit) {
    insert(item, value.itemIndex);
  } else {
    if (stored.list.textLength > MAX_INLINE_VALUE_LENGTH) deleteLargeValue(tables, key);
    if (isSplit) list.items.forEach(insert);
  }
  tables.lists.set(key, { list, isSplit });
}

function writeValue(tables: Tables, event: VariableEvent, author: Author, text: JsonText): void {
  const { key } = event;
  const isTruncated = text.length > MAX_INLINE_VALUE_LENGTH;
  // The slice is cloned, because the row stays in memory and a plain slice would keep the whole text alive.
  const start = isTruncated ? structuredClone(text.slice(0, MAX_INLINE_VALUE_LENGTH)) : text;
  const known = tables.variables.find(key);
  if (known?.isTruncated === 1)
    tables.statements.add(
      KEEP_SUBMITTED_VALUE,
      key,
      known.instance,
      known.since,
      event.position,
      event.timestamp,
    );
  const wasTruncated = writeRow(tables, event, author, start, isTruncated);
  if (wasTruncated) deleteLargeValue(tables, key);
  if (isTruncated) {
    tables.statements.add('INSERT OR REPLACE INTO largeValues (key, value) VALUES (?, ?)', key, text);
  }
  if (event.intent === 'UPDATED') tables.lists.forget(key);
}

function deleteLargeValue({ statements }: Tables, key: Key): void {
  statements.add('DELETE FROM largeValues WHERE key = ?', key);
  statements.add('DELETE FROM listItems WHERE variable = ?', key);
}

/** Writes the row of a variable, and returns whether its former value was truncated. */
function writeRow(
  tables: Tables,
  { key, value, timestamp, position }: VariableEvent,
  { actor, job, writer = null }: Author,
  start: string,
  isTruncated: boolean,
): boolean {
  tables.changes.touch(value.processInstanceKey, value.processDefinitionKey);
  const current = {
    value: start,
    isTruncated: isTruncated ? 1 : 0,
    changedMs: timestamp,
    since: position,
    actor,
    job,
    writer,
  };
  const known = tables.variables.find(key);
  if (known === undefined) {
    tables.variables.put({
      key,
      instance: value.processInstanceKey,
      scope: value.scopeKey === value.processInstanceKey ? null : value.scopeKey,
      name: tables.names.idOf(value.name),
      valueBlock: 0,
      ...current,
    });
    return false;
  }
  const wasTruncated = known.isTruncated === 1;
  tables.formerValues.add(known);
  tables.variables.change(known, current);
  return wasTruncated;
}
