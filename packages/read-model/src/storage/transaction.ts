/** Runs work in SQLite transactions. */
import type { Database } from './sqlite.js';

/**
 * Runs a transaction of many small statements, and keeps SQLite's temporary data in memory meanwhile. SQLite journals the pages
 * that each statement changes, so that it can undo that statement alone. By default this journal goes to a temporary file, which
 * would cause many times the disk writes of the transaction itself.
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
