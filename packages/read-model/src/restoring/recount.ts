/** Sets the counters again after rows were added or removed in bulk. */
import { MERGE_RULES } from '../entities/table-rules.js';
import type { Database } from '../storage/sqlite.js';
import { counterColumnsOf } from '../storage/table-columns.js';

/** Recomputes all counters. It must run inside a transaction. */
export function recount(database: Database): void {
  for (const [table, rule] of Object.entries(MERGE_RULES)) {
    if (rule.kind !== 'counters') continue;
    database.exec(
      `DELETE FROM ${table}; INSERT INTO ${table} (${counterColumnsOf(database, table)}) ${rule.rows}`,
    );
  }
}
