/**
 * Adds the rows of the file that is attached as `older`. Where both files have a row, the current one stays and gets the beginning
 * that it has missed, unless its end is a guess and the older file has the real one.
 */
import { KEYS_PER_PARTITION } from '../../storage/column-values.js';
import { ACTIVE } from '../../storage/states.js';
import type { Database } from '../../storage/sqlite.js';
import { HISTORY_TABLES, isOwnNumber, NUMBERED_TABLES, referencedTable } from './merged-tables.js';

export interface MergeResult {
  /** The process instances that the current file did not have. */
  readonly addedInstances: number;
  /** Those of them whose end the older file does not have either. */
  readonly unknownOutcomes: number;
}

/** The parts of a value belong to the row of `variables` that stays. These tables are merged before that one. */
const CONDITIONS: Readonly<Record<string, string>> = {
  largeValues: 'o.key NOT IN (SELECT key FROM main.variables)',
  listItems: 'o.variable NOT IN (SELECT key FROM main.variables)',
};

/** Inside a transaction. It leaves the keys of the added instances in `temp.addedInstances`. */
export function mergeRows(database: Database): MergeResult {
  database.exec(`CREATE TEMP TABLE addedInstances AS
    SELECT key FROM older.processInstances WHERE key NOT IN (SELECT key FROM main.processInstances)`);
  for (const [table, { id, uniqueKey }] of Object.entries(NUMBERED_TABLES)) {
    insertMissingRows(database, table);
    const isSame = uniqueKey.map((column) => `n.${column} = ${valueOf(table, column)}`).join(' AND ');
    database.exec(`
      CREATE TEMP TABLE ${table}Ids (olderId INTEGER PRIMARY KEY, id INTEGER NOT NULL);
      INSERT INTO ${table}Ids SELECT o.${id}, n.${id} FROM older.${table} o JOIN main.${table} n ON ${isSame}`);
  }
  removeGuesses(database);
  for (const table of HISTORY_TABLES) insertMissingRows(database, table);
  completeBeginnings(database);
  completeVariables(database);
  const counts = database
    .prepare(
      `SELECT count(*) AS added, total(isOutcomeUnknown) AS unknown
       FROM main.processInstances WHERE key IN addedInstances`,
    )
    .get();
  return { addedInstances: Number(counts?.['added']), unknownOutcomes: Number(counts?.['unknown']) };
}

function insertMissingRows(database: Database, table: string): void {
  const columns = database
    .prepare("SELECT name FROM pragma_table_info(?, 'main')")
    .all(table)
    .map(({ name }) => String(name))
    .filter((column) => !isOwnNumber(table, column));
  database.exec(`INSERT OR IGNORE INTO main.${table} (${columns.join(', ')})
    SELECT ${columns.map((column) => valueOf(table, column)).join(', ')}
    FROM older.${table} o WHERE ${CONDITIONS[table] ?? 'true'}`);
}

/** SQL for what a column of the older row `o` is in the current file. */
function valueOf(table: string, column: string): string {
  // The current file has every resource that is still deployed.
  if (column === 'isDeleted') return '1';
  const referenced = referencedTable(table, column);
  return referenced === undefined
    ? `o.${column}`
    : `(SELECT id FROM ${referenced}Ids WHERE olderId = o.${column})`;
}

/** Makes room for the rows of the older file where that has seen more of something that ended in a gap. */
function removeGuesses(database: Database): void {
  const guessed = (table: string) => `SELECT key FROM main.${table} n JOIN older.${table} o USING (key)
    WHERE n.isOutcomeUnknown AND NOT o.isOutcomeUnknown AND o.state <> ${ACTIVE}`;
  const removeEnded = (table: string) => `DELETE FROM main.${table} WHERE elementInstance IN guessedElements
    AND key IN (SELECT key FROM older.${table} WHERE endedMs IS NOT NULL)`;
  database.exec(`
    CREATE TEMP TABLE outdatedVariables AS
      SELECT n.key FROM main.processInstances i CROSS JOIN main.variables n ON n.instance = i.key
      JOIN older.variables o ON o.key = n.key WHERE i.isOutcomeUnknown AND o.since > n.since;
    DELETE FROM main.largeValues WHERE key IN outdatedVariables;
    DELETE FROM main.listItems WHERE variable IN outdatedVariables;
    DELETE FROM main.variables WHERE key IN outdatedVariables;
    CREATE TEMP TABLE guessedElements AS ${guessed('elementInstances')};
    ${removeEnded('jobs')};
    ${removeEnded('userTasks')};
    DELETE FROM main.elementInstances WHERE key IN guessedElements;
    DELETE FROM main.processInstances WHERE key IN (${guessed('processInstances')})`);
}

/** What was running at the end of a gap has a row with an unknown or estimated beginning. */
function completeBeginnings(database: Database): void {
  const update = (table: string, changes: string, condition: string) =>
    database.exec(
      `UPDATE main.${table} AS n SET ${changes} FROM older.${table} o WHERE o.key = n.key AND ${condition}`,
    );
  const lacksStart = 'n.since = 0 AND o.since > 0';
  const start = 'startedMs = o.startedMs, since = o.since';
  const isOlder = 'o.createdMs < n.createdMs';
  update('processInstances', `${start}, root = o.root`, lacksStart);
  update('processInstances', 'hadIncident = 1', 'o.hadIncident > n.hadIncident');
  update('elementInstances', start, lacksStart);
  update('elementInstances', 'called = o.called', 'n.called IS NULL AND o.called IS NOT NULL');
  update('incidents', 'createdMs = o.createdMs, since = o.since', 'o.since < n.since');
  update('jobs', 'createdMs = o.createdMs', isOlder);
  update('userTasks', 'createdMs = o.createdMs', isOlder);
  const itemCount = (condition: string) =>
    `(SELECT count(*) FROM main.batchOperationItems i WHERE i.operation = n.key AND ${condition})`;
  database.exec(`
    UPDATE main.elements AS n SET name = o.name, type = o.type, source = o.source, target = o.target
      FROM older.elements o WHERE (o.definition, o.elementId) = (n.definition, n.elementId) AND n.type IS NULL;
    UPDATE main.takenFlows AS n SET since = o.since, taken = CASE
        WHEN n.since > (SELECT position FROM older.partitions WHERE id = o.instance / ${KEYS_PER_PARTITION}) THEN n.taken + o.taken
        ELSE max(n.taken, o.taken) END
      FROM older.takenFlows o
      WHERE n.instance = o.instance AND n.element = ${valueOf('takenFlows', 'element')} AND o.since < n.since;
    UPDATE main.batchOperations AS n SET total = max(total, ${itemCount('true')}),
        completed = max(completed, ${itemCount("i.state = 'COMPLETED'")}), failed = max(failed, ${itemCount("i.state = 'FAILED'")})
      WHERE key IN (SELECT id FROM batchOperationsIds)`);
}

/** A value that the current file has from the engine's state gets its real origin. Another older value becomes a former one. */
function completeVariables(database: Database): void {
  const actor = valueOf('variables', 'actor');
  const nothingInBetween = `NOT EXISTS (
    SELECT 1 FROM main.formerValues WHERE variable = n.key AND since >= o.since)`;
  database.exec(`
    UPDATE main.variables AS n SET since = o.since, changedMs = o.changedMs, actor = ${actor}, job = o.job
      FROM older.variables o
      WHERE o.key = n.key AND o.since < n.since AND o.value = n.value AND n.actor IS NULL AND ${nothingInBetween};
    INSERT OR IGNORE INTO main.formerValues (variable, since, changedMs, value, isTruncated, actor, job)
      SELECT o.key, o.since, o.changedMs, o.value, o.isTruncated, ${actor}, o.job
      FROM older.variables o JOIN main.variables n USING (key) WHERE o.since < n.since`);
}
