/**
 * Interrupts the query that this thread is running (ADR 273). Node.js does not offer `sqlite3_interrupt`, so a query is checked
 * before each statement, for each row that it returns, and whenever SQLite calls back from a condition.
 */

/** Throws to end the query. @param statementLength characters of the statement that is about to be prepared, or 0 */
export type InterruptionCheck = (statementLength: number) => void;

let current: { readonly check: InterruptionCheck; reason?: unknown } | undefined;

/**
 * SQL conditions that check for an interruption and are always true. The first checks every row and is meant for expensive rows;
 * the second checks about every 64th row.
 */
export const CHECK_INTERRUPTION = 'checkInterruption()';
export const SAMPLE_INTERRUPTION = `(random() & 63 OR ${CHECK_INTERRUPTION})`;

/**
 * Runs a query that `check` can interrupt.
 * @throws the error of `check`, even if SQLite or the query has replaced or dropped it
 */
export function interruptibly<Result>(check: InterruptionCheck, query: () => Result): Result {
  const running: typeof current = { check };
  current = running;
  try {
    const result = query();
    if (running.reason === undefined) return result;
  } catch (error) {
    running.reason ??= error;
  } finally {
    current = undefined;
  }
  throw running.reason;
}

/** Throws if the running query has to end. It does nothing outside of `interruptibly`. */
export function checkInterruption(statementLength = 0): void {
  if (current === undefined) return;
  if (current.reason !== undefined) throw current.reason;
  try {
    current.check(statementLength);
  } catch (error) {
    interrupt(error);
  }
}

/** Ends the running query with this error, also from within an SQL function. */
export function interrupt(reason: unknown): never {
  if (current !== undefined) current.reason ??= reason;
  throw reason;
}
