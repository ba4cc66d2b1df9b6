/**
 * Statements with numbered parameters (`?1`). Several of them can share one list of arguments, but `node:sqlite` rejects an
 * argument beyond a statement's highest number. So the parameters are replaced by plain ones, and each gets its own argument.
 */

export interface PlainStatement {
  readonly sql: string;
  /** For each `?` in `sql`, the index of its argument. */
  readonly argumentIndexes: readonly number[];
}

const LITERAL_OR_PARAMETER = /'[^']*'|"[^"]*"|\?\d*/g;

/** Replaces the numbered parameters with plain ones. Returns undefined for a statement that has no numbered parameter. */
export function withPlainParameters(numbered: string): PlainStatement | undefined {
  if (!/\?\d/.test(numbered)) return undefined;
  const argumentIndexes: number[] = [];
  let highest = 0;
  const sql = numbered.replaceAll(LITERAL_OR_PARAMETER, (token) => {
    if (!token.startsWith('?')) return token;
    // SQLite gives a plain `?` the number after the highest one so far.
    const number = token === '?' ? highest + 1 : Number(token.slice(1));
    highest = Math.max(highest, number);
    argumentIndexes.push(number - 1);
    return '?';
  });
  return { sql, argumentIndexes };
}
