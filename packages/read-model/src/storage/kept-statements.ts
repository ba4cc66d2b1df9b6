/** Statements that stay prepared: to prepare one of several joins takes longer than to run it for one instance. */
import { MAX_KEPT_STATEMENTS } from '../limits.js';
import type { Database, Statement } from './sqlite.js';

/** The same database, for somebody who asks the same again and again. */
export function keepingStatements(database: Database): Database {
  /** By their text, the latest ones last. */
  const kept = new Map<string, Statement>();
  return {
    exec: (sql) => database.exec(sql),
    function: (name, call) => {
      database.function(name, call);
    },
    prepare(sql) {
      const statement = kept.get(sql) ?? database.prepare(sql);
      kept.delete(sql);
      kept.set(sql, statement);
      const [oldest] = kept.keys();
      if (oldest !== undefined && kept.size > MAX_KEPT_STATEMENTS) kept.delete(oldest);
      return statement;
    },
    close() {
      kept.clear();
      database.close();
    },
  };
}
