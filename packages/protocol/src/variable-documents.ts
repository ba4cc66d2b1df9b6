/**
 * VARIABLE DOCUMENT_CREATED is one event for all variables that a start creates (ADR 380). It stands for one VARIABLE CREATED
 * event for each member of its document. Member `i` has the event's key plus `i`, and the event's position plus `i`.
 */
import { nameOfEntry } from './documents.js';
import { endOfString, endOfValue } from './json-scanner.js';
import type { JsonText } from './json-text.js';
import type { Key } from './key.js';
import type { AnyRecord, RecordEnvelope, RecordOf } from './record.js';
import type { VariableValue } from './values/variable.js';

export type DocumentCreated = RecordOf<'VARIABLE'> & { readonly intent: 'DOCUMENT_CREATED' };

/** The members of a JSON object in their order. The value of member `i` lies between the offsets `starts[i]` and `ends[i]`. */
export interface DocumentMembers {
  readonly names: readonly string[];
  readonly starts: readonly number[];
  readonly ends: readonly number[];
}

/** The document that was scanned last. The handler of a start, its applier and the log's writer ask for the same one in turn. */
let lastScan: { readonly document: string; readonly members: DocumentMembers } | undefined;

/** Finds the members of a JSON object in canonical form. */
export function documentMembers(document: string): DocumentMembers {
  if (lastScan?.document === document) return lastScan.members;
  const members = { names: [] as string[], starts: [] as number[], ends: [] as number[] };
  for (let at = 1; document[at] === '"';) {
    const nameEnd = endOfString(document, at);
    const end = endOfValue(document, nameEnd + 1);
    members.names.push(nameOfEntry(document, at, nameEnd));
    members.starts.push(nameEnd + 1);
    members.ends.push(end);
    at = end + 1;
  }
  lastScan = { document, members };
  return members;
}

export function memberValue(document: string, { starts, ends }: DocumentMembers, index: number): JsonText {
  return document.slice(starts[index], ends[index]) as JsonText;
}

export function isDocumentCreated(record: Pick<RecordEnvelope, 'intent'>): record is DocumentCreated {
  return record.intent === 'DOCUMENT_CREATED';
}

/** The last position that a record takes in the log. */
export function lastPositionOf(record: AnyRecord): number {
  return isDocumentCreated(record) ? record.position + record.value.itemIndex : record.position;
}

/** The number of positions that records take in the log. */
export function positionCountOf(records: readonly AnyRecord[]): number {
  return records.reduce(
    (count, record) => count + (isDocumentCreated(record) ? record.value.itemIndex + 1 : 1),
    0,
  );
}

/** The values of the VARIABLE CREATED events for which the value of a DOCUMENT_CREATED event stands. */
export function variablesOfDocument(document: VariableValue): VariableValue[] {
  const members = documentMembers(document.value);
  return members.names.map((name, index) => ({
    ...document,
    name,
    value: memberValue(document.value, members, index),
    itemIndex: 0,
  }));
}

/** The VARIABLE CREATED events for which a DOCUMENT_CREATED event stands. */
export function expandDocument(record: DocumentCreated): RecordOf<'VARIABLE'>[] {
  return variablesOfDocument(record.value).map((value, index) => ({
    ...record,
    position: record.position + index,
    key: (record.key + index) as Key,
    intent: 'CREATED',
    value,
  }));
}

/** Replaces each DOCUMENT_CREATED event with the events of its members. */
export function expandDocuments(records: readonly AnyRecord[]): readonly AnyRecord[] {
  if (!records.some(isDocumentCreated)) return records;
  const expanded: AnyRecord[] = [];
  for (const record of records) {
    if (isDocumentCreated(record)) expanded.push(...expandDocument(record));
    else expanded.push(record);
  }
  return expanded;
}
