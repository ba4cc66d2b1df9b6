/**
 * Speeds up bulk loads by splitting the two indexes of variable values into blocks (ADR 49). The indexes are ordered by name,
 * block and value. Without blocks, each inserted value would change a different page of one large index. With blocks, inserts
 * fill one small block after another, but a search has to visit every block. Most database files have only block 0.
 */
import { INDEXED_VALUE_LENGTH, MAX_REINDEXED_VARIABLES } from '../limits.js';
import type { Condition } from '../search/field.js';
import { ALWAYS } from '../search/sql-conditions.js';
import { IS_NUMERIC, NUMERIC_VALUE } from './numeric-value.js';
import type { Database } from './sqlite.js';
import { isStorageFailure } from './storage-failure.js';
import { inTransaction } from './transaction.js';

/**
 * The SQL that rebuilds the indexes of variable values with a block column. The indexes keep their names, because older releases
 * name them in queries. `variablesByBlock` must be created before any index is dropped. Otherwise SQLite would move a table's
 * root page into the freed space, where the recovery of a damaged file would not find it.
 */
const INDEXES = `
  CREATE INDEX variablesByBlock ON variables (valueBlock) WHERE valueBlock <> 0;
  DROP INDEX variablesByValue;
  CREATE INDEX variablesByValue ON variables (name, valueBlock, substr(value, 1, ${INDEXED_VALUE_LENGTH}), instance);
  DROP INDEX numericVariables;
  CREATE INDEX numericVariables ON variables (name, valueBlock, ${NUMERIC_VALUE}, instance) WHERE ${IS_NUMERIC}`;

/**
 * SQL for the variables whose `valueBlock` is not 0. It says `<> 0` and not `> 0`, because queries add a range such as
 * `valueBlock > id`. Given two ranges, SQLite would start its index scan at `> 0` and read all earlier blocks.
 */
export const IN_LATER_BLOCKS = 'variables INDEXED BY variablesByBlock WHERE valueBlock <> 0';

const BLOCKS = `WITH RECURSIVE blocks (id) AS (
    VALUES (0) UNION ALL
    SELECT (SELECT min(valueBlock) FROM ${IN_LATER_BLOCKS} AND valueBlock > id) FROM blocks WHERE id IS NOT NULL)
  SELECT id FROM blocks WHERE id IS NOT NULL`;

/**
 * Whether the indexes of variable values have the column `valueBlock`. A large file from an older release keeps its indexes
 * without it.
 */
export function hasBlocks(database: Pick<Database, 'prepare'>): boolean {
  return database.prepare("SELECT 1 FROM pragma_index_info('variablesByBlock', 'main')").get() !== undefined;
}

/**
 * Replaces the variable indexes of an older file with indexes that are divided into blocks. It does nothing if the file has so
 * many variables that reindexing would delay the start.
 */
export function addBlocks(database: Database): void {
  if (hasBlocks(database)) return;
  try {
    const beyondLimit = database.prepare('SELECT 1 FROM variables LIMIT 1 OFFSET ?');
    if (beyondLimit.get(MAX_REINDEXED_VARIABLES) !== undefined) return;
    inTransaction(database, () => {
      // Check again inside the transaction, because another partition may have rebuilt the indexes in the meantime.
      if (!hasBlocks(database)) database.exec(INDEXES);
    });
  } catch (error) {
    // A storage failure must not keep the file from opening, since the old indexes work too. If the disk is full, retention needs
    // the open file to free space. If the file is damaged, the periodic integrity check reports that.
    if (!isStorageFailure(error)) throw error;
  }
}

/**
 * Returns an SQL condition on `valueBlock` that every row of `variables` meets. The indexes `variablesByValue` and
 * `numericVariables` have that column before the value. Without the condition, SQLite could not seek by value, and would read all
 * entries with the variable's name.
 */
export function inAnyBlock(database: Database): Condition {
  if (!hasBlocks(database)) return ALWAYS;
  const hasSeveral = database.prepare(`SELECT 1 FROM ${IN_LATER_BLOCKS}`).get() !== undefined;
  return { sql: hasSeveral ? `valueBlock IN (${BLOCKS})` : 'valueBlock = 0', parameters: [] };
}

/** Returns the columns by which the value indexes are ordered before the value. */
export function columnsBeforeValue(database: Database): readonly string[] {
  return hasBlocks(database) ? ['name', 'valueBlock'] : ['name'];
}
