/** Keeps statements prepared. Preparing a statement with several joins takes longer than running it for one instance. */
import { MAX_KEPT_STATEMENTS } from '../limits.js';
import type { Database, Statement } from './sqlite.js';

/** Wraps a connection that runs the same queries again and again. */
export function keepingStatements(database: Database): Database {
  /** The statements by their SQL text, the most recently used last. */
  const kept = new Map<string, Statement>();
  return {
    exec: (sql) => database.exec(sql),
    function: (name, call) => {
      database.function(name, call);
    },
    prepare<Row>(sql: string) {
      const statement = kept.get(sql) ?? database.prepare(sql);
      kept.delete(sql);
      kept.set(sql, statement);
      const [oldest] = kept.keys();
      if (oldest !== undefined && kept.size > MAX_KEPT_STATEMENTS) kept.delete(oldest);
      // The cast is safe, because the same SQL text always selects the same columns.
      return statement as Statement<Row>;
    },
    close() {
      kept.clear();
      database.close();
    },
  };
}
