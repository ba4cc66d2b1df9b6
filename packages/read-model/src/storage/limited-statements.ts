/** Wraps the connection of queries, so that each statement can be interrupted and returns a limited number of bytes. */
import { MAX_STATEMENT_LENGTH, MIN_COUNTED_PARAMETER_LENGTH } from '../limits.js';
import { resultCounter } from '../result-size.js';
import { checkInterruption } from './interruption.js';
import type { Database, SqlValue, Statement } from './sqlite.js';
import { statementTooLarge } from './storage-failure.js';

/**
 * Wraps a connection so that its statements can be interrupted and their results are limited in size.
 * @param countInput is called with the length of each statement and of its long parameters, because SQLite keeps both in memory
 * while the statement is cached
 */
export function limitingStatements(database: Database, countInput: (length: number) => void): Database {
  const prepare = <Row>(sql: string): Statement<Row> => {
    if (sql.length > MAX_STATEMENT_LENGTH) throw statementTooLarge('statement too long');
    let statement: Statement<Row> | undefined;
    const begin = (parameters: readonly SqlValue[]): Statement<Row> => {
      checkInterruption(sql.length);
      const length = parameters.reduce<number>(
        (sum, each) => sum + (typeof each === 'string' ? each.length : 0),
        0,
      );
      if (length >= MIN_COUNTED_PARAMETER_LENGTH) countInput(length);
      if (statement === undefined) countInput(sql.length);
      return (statement ??= database.prepare<Row>(sql));
    };
    const all = (...parameters: readonly SqlValue[]): Row[] => {
      const count = resultCounter();
      const running = begin(parameters);
      // If an iteration fails, `node:sqlite` throws the same error again at the statement's next use. So the prepared
      // statement is cached only after a success.
      statement = undefined;
      const rows = Array.from(running.iterate(...parameters), (row) => {
        checkInterruption();
        return count(row);
      });
      statement = running;
      return rows;
    };
    return {
      run: (...parameters) => begin(parameters).run(...parameters),
      get: (...parameters) => begin(parameters).get(...parameters),
      all,
      iterate: all,
    };
  };
  return { ...database, prepare };
}
