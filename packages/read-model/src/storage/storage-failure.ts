/** Classifies the errors of SQLite. The messages are SQLite's own, and the same in both drivers. */
import { QueryError } from '../query.js';

const STORAGE_FAILURE =
  /disk image is malformed|malformed database schema|not a database|disk I\/O error|unable to open database|disk is full|database is locked|locking protocol|readonly database|no such table|column index out of range/;

const EXCEEDED_LIMIT =
  /too many SQL variables|Expression tree is too large|parser stack overflow|too many terms in|pattern too complex|string or blob too big|too many references to/;

/** Whether an error means that the file is unusable for any query. No request can cause this, so it affects the health check. */
export function isStorageFailure(error: unknown): boolean {
  return STORAGE_FAILURE.test(String(error));
}

/** Whether an error says that an SQL statement exceeds one of SQLite's size limits. */
export function exceedsStatementLimit(error: unknown): boolean {
  return EXCEEDED_LIMIT.test(String(error));
}

export function statementTooLarge(limit: string): QueryError {
  return new QueryError(
    `The search has too many values or conditions; divide it into several (a limit of SQLite: ${limit}).`,
  );
}
