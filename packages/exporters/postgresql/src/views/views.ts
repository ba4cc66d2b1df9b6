/** The views on the history tables. They are created and printed with the tables, and replaced whenever their text has changed. */

/**
 * The statements run in the transaction of the migration, after the tables exist, with the schema as the only entry of
 * `search_path`. Each must be repeatable, as `CREATE OR REPLACE VIEW` is, which also keeps the privileges that were granted.
 */
export const VIEW_STATEMENTS: readonly string[] = [];
