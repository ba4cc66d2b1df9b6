/**
 * Finds the references in variables that an older release has written. If a reference were missing, a document in use could be
 * deleted.
 */
import { makeKey, MAX_KEY_COUNTER } from '@grevy/protocol';
import type { Tables } from '../../projection/tables.js';
import { PRESENT, type Restoring } from '../../restoring/restoring.js';
import { KEYS_PER_PARTITION } from '../../storage/column-values.js';
import type { Database, SqlValue } from '../../storage/sqlite.js';
import { inTransaction } from '../../storage/transaction.js';
import { VARIABLE_ROWS } from '../../storage/variables/relations.js';
import { INSERT_REFERENCE } from './projection.js';
import { referencesIn, TYPE_FIELD } from './references.js';
import type { DocumentReferenceTables } from './row.js';

export const DOCUMENT_REFERENCE_RESTORING: Restoring<DocumentReferenceTables> = {
  fromState: 'The references are restored with their variables.',
  olderRows: {
    documentReferences: { kind: 'history', only: 'o.releasedMs IS NULL' },
    documentScans: PRESENT,
  },
  completeRows: (database) => insert(database, scanVariables(database, 0, Number.MAX_SAFE_INTEGER)),
};

export const UNSCANNED_PARTITIONS = `SELECT id, p.position FROM partitions p LEFT JOIN documentScans s ON s.partition = id
  WHERE p.position <> coalesce(s.position, 0)`;

/**
 * The tables that hold variable values. Each entry has the table's name, its column with the variable's key, and its column with
 * the value.
 */
const VALUE_COLUMNS = [
  [VARIABLE_ROWS, 'key', 'value'],
  ['largeValues', 'key', 'value'],
  ['listItems', 'variable', 'item'],
  ['formerValues', 'variable', 'value'],
  ['largeFormerValues', 'variable', 'value'],
] as const;

const SET_POSITION = 'INSERT OR REPLACE INTO documentScans (partition, position) SELECT ?1, ?2';

/** Adds the missing references of a partition. It must be called before the partition is projected into the file. */
export function completeDocumentReferences(database: Database, partitionId: number): void {
  const unscanned = database
    .prepare<{ position: number }>(`${UNSCANNED_PARTITIONS} AND id = ?`)
    .get(partitionId);
  if (unscanned === undefined) return;
  // The scan runs before the transaction, so that other partitions can write to the database meanwhile.
  const rows = scanVariables(database, makeKey(partitionId, 0), makeKey(partitionId, MAX_KEY_COUNTER));
  inTransaction(database, () => {
    insert(database, rows);
    database
      .prepare(
        `UPDATE documentReferences SET releasedMs = 0 WHERE holder / ${KEYS_PER_PARTITION} = ? AND releasedMs IS NULL
           AND isMessage = 0 AND NOT EXISTS (SELECT 1 FROM processInstances WHERE key = holder)`,
      )
      .run(partitionId);
    database.prepare(SET_POSITION).run(partitionId, unscanned.position);
  });
}

/**
 * Advances the log position up to which a partition's document references are known to be complete. It does nothing if they were
 * already incomplete before `from`. It must run in the transaction that advances the partition's own position.
 */
export function advanceDocumentScan(
  { statements }: Tables,
  partitionId: number,
  from: number,
  to: number,
): void {
  if (from === to) return;
  statements
    .prepared(`${SET_POSITION} WHERE ?3 IN (0, (SELECT position FROM documentScans WHERE partition = ?1))`)
    .run(partitionId, to, from);
}

function scanVariables(database: Database, firstKey: number, lastKey: number): readonly SqlValue[][] {
  const rows = [];
  for (const [table, key, value] of VALUE_COLUMNS) {
    const select = database.prepare<{ instance: number; tenantId: string; changedMs: number; json: string }>(
      `SELECT v.instance, p.tenantId, v.changedMs, t.${value} AS json FROM main.${table} t CROSS JOIN main.${VARIABLE_ROWS} v ON v.key = t.${key}
       CROSS JOIN main.processInstances i ON i.key = v.instance CROSS JOIN main.processes p ON p.id = i.process
       WHERE t.${key} BETWEEN ? AND ? AND instr(t.${value}, '${TYPE_FIELD}')`,
    );
    for (const { instance, tenantId, changedMs, json } of select.iterate(firstKey, lastKey))
      for (const { document, proof } of referencesIn(json))
        rows.push([instance, document, proof, tenantId, 0, changedMs]);
  }
  return rows;
}

function insert(database: Database, rows: readonly SqlValue[][]): void {
  const insertion = database.prepare(INSERT_REFERENCE);
  for (const row of rows) insertion.run(...row);
}
