/** Reads a table of a damaged file in the order of its primary key, and skips each page that cannot be read. */
import { SALVAGED_ROWS_PER_READ } from '../../limits.js';
import { primaryKeyOf } from '../../storage/primary-key.js';
import type { Database, SqlRow, SqlValue } from '../../storage/sqlite.js';

type Cursor = readonly SqlValue[];

/** Reads rows from a cursor on, and returns undefined if it meets a damaged page. */
type Read = (cursor: Cursor, limit: number) => readonly SqlRow[] | undefined;

/** A number that is lower than every key and log position in the database, even those that are stored as negative numbers. */
const LOWEST = -(2 ** 52);

/**
 * Reads all readable rows of a table. A damaged page is skipped by increasing the integer columns of the primary key.
 * @returns whether every row could be read
 */
export function forReadableRows(
  damaged: Database,
  table: string,
  take: (rows: readonly SqlRow[]) => void,
): boolean {
  const primaryKey = primaryKeyOf(damaged, table);
  const isSound = rowCheck(damaged, table);
  const key = primaryKey.join(', ');
  const query = `SELECT * FROM ${table} WHERE (${key}) > (${primaryKey.map(() => '?').join(', ')}) ORDER BY ${key} LIMIT ?`;
  const read: Read = (cursor, limit) => {
    try {
      const rows = damaged.prepare<SqlRow>(query).all(...cursor, limit);
      return rows.every(isSound) ? rows : undefined;
    } catch {
      return undefined;
    }
  };
  let isWhole = true;
  let limit = SALVAGED_ROWS_PER_READ;
  for (let cursor: Cursor | undefined = primaryKey.map(() => LOWEST); cursor !== undefined;) {
    const rows = read(cursor, limit);
    const last = rows?.at(-1);
    const next: Cursor | undefined = last && primaryKey.map((column) => last[column] ?? null);
    // Damage may also put keys out of order, which must not make the cursor go round in circles.
    if (rows !== undefined && (next === undefined || isBehind(next, cursor))) {
      take(rows);
      cursor = next;
      limit = Math.min(2 * limit, SALVAGED_ROWS_PER_READ);
      continue;
    }
    // After one failed read, the table counts as incomplete even if a smaller read succeeds, because SQLite may silently skip
    // rows in a garbled page.
    isWhole = false;
    if (limit > 1) limit = Math.ceil(limit / 2);
    else cursor = behindDamage(cursor, read);
  }
  return isWhole;
}

/**
 * Returns a check for garbled rows. Pages have no checksums, so SQLite reads garbled bytes as a row, but its values rarely have
 * the types of their columns.
 */
function rowCheck(database: Database, table: string): (row: SqlRow) => boolean {
  const columns = database
    .prepare<{ name: string; type: string; notnull: number }>(
      'SELECT name, type, "notnull" FROM pragma_table_info(?)',
    )
    .all(table);
  return (row) =>
    columns.every(({ name, type, notnull }) => {
      const value = row[name];
      if (value === null) return notnull === 0;
      if (type === 'INTEGER') return typeof value === 'number';
      return type !== 'TEXT' || typeof value === 'string';
    });
}

function isBehind(next: Cursor, cursor: Cursor): boolean {
  const column = next.findIndex((value, index) => value !== cursor[index]);
  const [value, before] = [next[column], cursor[column]];
  if (typeof value === 'number') return typeof before === 'number' && value > before;
  return typeof value === 'string' && (typeof before !== 'string' || value > before);
}

/**
 * Skips a damaged page: returns the first cursor after `cursor` at which rows can be read again. It searches with doubling steps,
 * then by bisection.
 */
function behindDamage(cursor: Cursor, read: Read): Cursor | undefined {
  for (let column = cursor.length - 1; column >= 0; column -= 1) {
    const start = cursor[column];
    if (typeof start !== 'number') continue;
    const at = (value: number) =>
      cursor.map((each, index) => (index < column ? each : index === column ? value : LOWEST));
    let failing = start;
    let working = start + 1;
    while (read(at(working), 1) === undefined && working < Number.MAX_SAFE_INTEGER) {
      failing = working;
      working = Math.min(start + 2 * (working - start), Number.MAX_SAFE_INTEGER);
    }
    if (read(at(working), 1) === undefined || working <= start) continue;
    while (working - failing > 1) {
      const middle = failing + Math.floor((working - failing) / 2);
      if (read(at(middle), 1) === undefined) failing = middle;
      else working = middle;
    }
    return at(working);
  }
  return undefined;
}
