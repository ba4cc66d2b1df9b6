/** Runs work in SQLite transactions. */
import type { Database } from './sqlite.js';

/**
 * Runs a transaction of many statements that each change few pages, with SQLite's temporary data in memory. SQLite saves the
 * pages that a statement changes, so that it can undo that statement alone. Saving them to a temporary file, the default, would
 * write many times as much as the transaction itself.
 */
export function inTransactionOfSmallStatements(database: Database, work: () => void): void {
  database.exec('PRAGMA temp_store = MEMORY');
  try {
    inTransaction(database, work);
  } finally {
    database.exec('PRAGMA temp_store = DEFAULT');
  }
}

/**
 * Runs the work in a transaction. It takes the write lock immediately, so that the work never has to be repeated because another
 * writer was faster.
 */
export function inTransaction<Result>(database: Database, work: () => Result): Result {
  database.exec('BEGIN IMMEDIATE');
  try {
    const result = work();
    database.exec('COMMIT');
    return result;
  } catch (error) {
    try {
      database.exec('ROLLBACK');
    } catch {
      // A full disk may have ended the transaction already. The original error is thrown below.
    }
    throw error;
  }
}

/** Runs the work in a read transaction, so that everything it reads is from one point in time. */
export function inSnapshot<Result>(database: Database, work: () => Result): Result {
  database.exec('BEGIN');
  try {
    return work();
  } finally {
    database.exec('COMMIT');
  }
}
