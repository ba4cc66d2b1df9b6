/** Projects IMPORT events (ADR 213). `projection/aborted-import.ts` handles ABORTED. */
import {
  BatchReader,
  BatchWriter,
  entriesOfItems,
  makeKey,
  MAX_KEY_COUNTER,
  VALUE_TYPES,
  type AnyRecord,
  type InstanceEntry,
  type RecordOf,
} from '@grevy/protocol';
import type { Projector } from '../../projection/projector.js';
import type { Tables } from '../../projection/tables.js';
import { noteDocumentsOfMessage } from '../document-references/projection.js';
import { applyTimer } from '../event-subscriptions/projection.js';
import { keepBusinessId } from '../messages/projection.js';
import { projectHierarchy } from './hierarchy-rows.js';
import type { ImportPartRow } from './row.js';

const { value: importValue } = VALUE_TYPES.IMPORT;

export function projectImports(tables: Tables): Projector<'IMPORT'> {
  return { IMPORT: (event) => applyImport(tables, event) };
}

/**
 * Whether the record is the last part of a call hierarchy that was imported in several parts. Projecting it reads the earlier
 * parts from the read model's file.
 */
export function completesStoredParts({ valueType, intent, value }: AnyRecord): boolean {
  return valueType === 'IMPORT' && intent === 'INSTANCE_IMPORTED' && value.partCount > 1;
}

function applyImport(tables: Tables, event: RecordOf<'IMPORT'>): void {
  const { key, value, partitionId } = event;
  const dropParts = () => tables.statements.add('DELETE FROM importParts WHERE root = ?', value.rootKey);
  switch (event.intent) {
    case 'PART_STORED': {
      const writer = new BatchWriter();
      importValue.encode(writer, value);
      if (value.part === 1) dropParts();
      tables.statements.add(
        'INSERT OR REPLACE INTO importParts (root, part, value) VALUES (?, ?, ?)',
        value.rootKey,
        value.part,
        writer.bytes(),
      );
      break;
    }
    case 'INSTANCE_IMPORTED':
      projectHierarchy(tables, event, [...storedEntriesOf(tables, event), ...entriesOfItems(value.entries)]);
      if (value.partCount > 1) dropParts();
      break;
    case 'COLLECTION_EVALUATED': {
      const body = tables.elementInstances.find(key);
      if (body !== undefined) tables.elementInstances.change(body, { cardinality: value.cardinality });
      break;
    }
    case 'RESOURCE_IMPORTED':
      for (const entry of entriesOfItems(value.entries)) {
        if (entry.type === 'TIMER') applyTimer(tables, { ...event, ...entry.value, intent: 'CREATED' });
      }
      break;
    case 'MESSAGE_IMPORTED':
      applyMessages(tables, event);
      break;
    case 'PREPARING':
      tables.statements.add(
        'DELETE FROM importParts WHERE root BETWEEN ? AND ?',
        makeKey(partitionId, 0),
        makeKey(partitionId, MAX_KEY_COUNTER),
      );
      break;
  }
}

function storedEntriesOf({ statements }: Tables, { value }: RecordOf<'IMPORT'>): InstanceEntry[] {
  if (value.partCount === 1) return [];
  return statements
    .prepared<Pick<ImportPartRow, 'value'>>(
      'SELECT value FROM importParts WHERE root = ? AND part < ? ORDER BY part',
    )
    .all(value.rootKey, value.partCount)
    .flatMap((row) => entriesOfItems(importValue.decode(new BatchReader(row.value)).entries));
}

function applyMessages(tables: Tables, { value, timestamp }: RecordOf<'IMPORT'>): void {
  for (const { type, value: entry } of entriesOfItems(value.messages)) {
    if (type !== 'BUFFERED_MESSAGE') continue;
    const { name: messageName, correlationKey, messageId, tenantId, deadline } = entry.value;
    const dates = { publishedMs: entry.createdMs || timestamp, expiryMs: deadline };
    tables.messages.put({
      key: entry.key,
      messageName,
      correlationKey,
      messageId,
      tenantId,
      ...dates,
      rejection: null,
      publisher: null,
      receivers: null,
    });
    keepBusinessId(tables, entry.key, entry.value.businessId);
    noteDocumentsOfMessage(tables, entry.key, entry.value);
  }
}
