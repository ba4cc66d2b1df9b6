/** Writes down batch operations, each call in one transaction. */
import { keyFromText, keyToText, partitionOfKey } from '@grevy/protocol';
import type {
  BatchOperationItem,
  BatchOperations,
  BatchOperationState,
  ItemOutcome,
  NewBatchOperation,
} from '../batch-operations.js';
import { Tables } from '../projection/tables.js';
import { removeInstance } from '../retention/remove-instances.js';
import { openDatabase } from '../storage/open-database.js';
import type { Database } from '../storage/sqlite.js';
import { inTransaction } from '../storage/transaction.js';

const END_STATES: readonly BatchOperationState[] = ['CANCELED', 'COMPLETED', 'FAILED', 'PARTIALLY_COMPLETED'];

/** Whether there are batch operations that are neither finished nor cancelled. */
export function hasUnfinishedOperations(database: Database): boolean {
  return database.prepare('SELECT 1 FROM batchOperations WHERE endedMs IS NULL LIMIT 1').get() !== undefined;
}

/** The methods of the port, at once instead of later. */
type Written = {
  [Method in keyof BatchOperations]: (
    ...given: Parameters<BatchOperations[Method]>
  ) => Awaited<ReturnType<BatchOperations[Method]>>;
};

export class StoredBatchOperations implements Written {
  readonly #database: Database;

  constructor(file: string) {
    this.#database = openDatabase(file);
  }

  call(method: keyof BatchOperations, given: readonly unknown[]): unknown {
    // The port's types hold on the other side of the thread.
    const run = this[method] as (...given: readonly unknown[]) => unknown;
    return inTransaction(this.#database, () => run.apply(this, [...given]));
  }

  create({
    batchOperationKey,
    batchOperationType,
    plan,
    actorId,
    nowMs,
    tenantIds,
  }: NewBatchOperation): void {
    this.#database
      .prepare(
        `INSERT INTO batchOperations (batchOperationKey, type, state, plan, actorId, startedMs, total, failed, completed, tenantIds)
         VALUES (?, ?, 'CREATED', ?, ?, ?, 0, 0, 0, ?)`,
      )
      .run(
        batchOperationKey,
        batchOperationType,
        plan,
        actorId,
        nowMs,
        tenantIds === undefined ? null : JSON.stringify(tenantIds),
      );
  }

  addItems(batchOperationKey: string, items: readonly BatchOperationItem[]): void {
    const operation = this.#operation(batchOperationKey);
    const insert = this.#database.prepare(
      `INSERT OR IGNORE INTO batchOperationItems (operation, itemKey, instance, state) VALUES (?, ?, ?, 'ACTIVE')`,
    );
    let added = 0;
    for (const { itemKey, processInstanceKey } of items) {
      added += Number(insert.run(operation, itemKey, keyFromText(processInstanceKey) ?? -1).changes);
    }
    this.#count(operation, { total: added, failed: 0, completed: 0 });
  }

  finishItems(batchOperationKey: string, outcomes: readonly ItemOutcome[]): void {
    const operation = this.#operation(batchOperationKey);
    const update = this.#database.prepare(
      "UPDATE batchOperationItems SET state = ?, processedMs = ?, errorMessage = ? WHERE operation = ? AND itemKey = ? AND state = 'ACTIVE'",
    );
    const counts = { total: 0, failed: 0, completed: 0 };
    for (const outcome of outcomes) {
      const errorMessage = outcome.state === 'FAILED' ? outcome.errorMessage : null;
      const { changes } = update.run(outcome.state, outcome.nowMs, errorMessage, operation, outcome.itemKey);
      if (outcome.state === 'FAILED') counts.failed += Number(changes);
      if (outcome.state === 'COMPLETED') counts.completed += Number(changes);
    }
    this.#count(operation, counts);
  }

  setState(batchOperationKey: string, state: BatchOperationState, nowMs: number): void {
    this.#database
      .prepare('UPDATE batchOperations SET state = ?, endedMs = ? WHERE key = ?')
      .run(state, END_STATES.includes(state) ? nowMs : null, this.#operation(batchOperationKey));
  }

  unfinished(): Awaited<ReturnType<BatchOperations['unfinished']>> {
    const rows = this.#database
      .prepare('SELECT batchOperationKey, type, state, plan FROM batchOperations WHERE endedMs IS NULL')
      .all();
    return rows.map(({ batchOperationKey, type, state, plan }) => ({
      batchOperationKey: String(batchOperationKey),
      batchOperationType: String(type),
      state: state as BatchOperationState,
      plan: String(plan),
    }));
  }

  deleteHistory(processInstanceKeys: readonly string[]): readonly string[] {
    const byPartition = new Map<number, Tables>();
    const refused: string[] = [];
    for (const text of processInstanceKeys) {
      const key = keyFromText(text);
      if (key === undefined || key <= 0) {
        refused.push(text);
        continue;
      }
      const partitionId = partitionOfKey(key);
      const tables = byPartition.get(partitionId) ?? new Tables(this.#database, partitionId);
      byPartition.set(partitionId, tables);
      if (!removeInstance(tables, key)) refused.push(keyToText(key));
    }
    for (const tables of byPartition.values()) tables.write();
    return refused;
  }

  deleteDecisionInstances(decisionEvaluationInstanceKeys: readonly string[]): void {
    const remove = this.#database.prepare(
      'DELETE FROM decisionInstances WHERE evaluation = ? AND number = ?',
    );
    for (const text of decisionEvaluationInstanceKeys) {
      const [evaluation = '', number = ''] = text.split('-');
      remove.run(keyFromText(evaluation) ?? -1, Number(number));
    }
  }

  #operation(batchOperationKey: string): number {
    const found = this.#database
      .prepare('SELECT key FROM batchOperations WHERE batchOperationKey = ?')
      .get(batchOperationKey);
    if (found === undefined) throw new Error(`There is no batch operation ${batchOperationKey}.`);
    return Number(found['key']);
  }

  #count(operation: number, added: { total: number; failed: number; completed: number }): void {
    this.#database
      .prepare(
        'UPDATE batchOperations SET total = total + ?, failed = failed + ?, completed = completed + ? WHERE key = ?',
      )
      .run(added.total, added.failed, added.completed, operation);
  }
}
