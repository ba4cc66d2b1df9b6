/** Reads the definitions of a table's indexes, so that the indexes can be checked against the table's rows. */
import type { Database } from './sqlite.js';

export interface IndexDefinition {
  readonly name: string;
  /** The indexed columns and expressions, separated by commas. */
  readonly terms: string;
  /** True for the rows that the index has. */
  readonly condition: string;
  readonly isPrimaryKey: boolean;
}

/** Versions of SQLite round differently when they convert text to a number, so entries of this index may differ from their rows. */
const INEXACT_INDEX = 'numericVariables';

/**
 * Returns the indexes of a table. Their expressions and conditions are parsed from their CREATE INDEX statement. The automatic
 * index of a constraint has no such statement, so its columns are used.
 */
export function indexesOf(database: Database, table: string): readonly IndexDefinition[] {
  return database
    .prepare<{ name: string; origin: string; sql: string | null; columns: string }>(
      `SELECT name, origin, sql, (SELECT group_concat(name) FROM pragma_index_info(list.name)) AS columns
       FROM pragma_index_list(?) AS list JOIN sqlite_master USING (name) WHERE name <> ?`,
    )
    .all(table, INEXACT_INDEX)
    .map(({ name, origin, sql, columns }) => {
      const [definition = '', condition = '1'] = (sql ?? `(${columns})`).split(/\sWHERE\s/);
      const terms = definition.slice(definition.indexOf('(') + 1, definition.lastIndexOf(')'));
      return { name, terms: terms.replaceAll(' DESC', ''), condition, isPrimaryKey: origin === 'pk' };
    });
}
