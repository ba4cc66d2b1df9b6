/** Finds the deadlocked process instances in a database file that was written without their detection. */
import { makeKey, MAX_KEY_COUNTER } from '@grevy/protocol';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { SCOPES_PER_DEADLOCK_SCAN } from '../../limits.js';
import type { Database } from '../../storage/sqlite.js';
import { ACTIVE } from '../../storage/states.js';
import { inTransaction } from '../../storage/transaction.js';
import { ScopeCheck, type WaitingScope } from './scope-check.js';

const WAITING_SCOPES = [
  'SELECT key, key AS instance, definition, tokens FROM processInstances s INDEXED BY runningInstances',
  `SELECT s.key, instance, definition, tokens FROM elementInstances s INDEXED BY runningElementInstancesByKey
   CROSS JOIN elements e ON e.id = element`,
].map(
  (scopes) => `${scopes} WHERE state = ${ACTIVE} AND tokens IS NOT NULL AND s.key > ? AND s.key <= ?
    ORDER BY s.key LIMIT ${SCOPES_PER_DEADLOCK_SCAN}`,
);

const nextTurn = () => new Promise<void>((resolve) => SYSTEM_RUNTIME.defer(resolve));

/**
 * Scans a partition for deadlocks unless its rows are up to date. It must be called before the partition's rows are read or
 * written.
 */
export async function completeDeadlocks(database: Database, partitionId: number): Promise<void> {
  const unscanned = 'SELECT 1 FROM partitions WHERE id = ? AND deadlocksPosition <> position';
  if (database.prepare(unscanned).get(partitionId) === undefined) return;
  const [firstKey, lastKey] = [makeKey(partitionId, 0), makeKey(partitionId, MAX_KEY_COUNTER)];
  database.prepare('DELETE FROM deadlocks WHERE scope BETWEEN ? AND ?').run(firstKey, lastKey);
  const check = new ScopeCheck(database);
  for (const query of WAITING_SCOPES) {
    const select = database.prepare<WaitingScope>(query);
    for (let after: number | undefined = firstKey; after !== undefined; await nextTurn()) {
      const scopes: readonly WaitingScope[] = select.all(after, lastKey);
      inTransaction(database, () => scopes.forEach((scope) => check.run(scope)));
      after = scopes.at(-1)?.key;
    }
  }
  database.prepare('UPDATE partitions SET deadlocksPosition = position WHERE id = ?').run(partitionId);
}
