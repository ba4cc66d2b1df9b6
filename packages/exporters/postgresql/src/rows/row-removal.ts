/** Removes the rows of one partition: for deletions of history, purges, restores and retention. Every statement is bounded. */
import { type Key, keyFromText, keyToText, makeKey, MAX_KEY_COUNTER, MAX_PARTITIONS } from '@grevy/protocol';
import {
  type ChangeFeed,
  EXPORTED_TABLE_NAMES,
  EXPORTED_TABLES,
  type ExportedTable,
  type FeedDeletion,
  type FeedState,
  valueErasure,
} from '@grevy/read-model/change-feed';
import type { Connection, Parameter } from '../connection/connection.js';
import { INSTANCES_PER_REMOVAL, ROWS_PER_REMOVAL } from '../limits.js';
import { HISTORY_TABLES } from '../schema/history-tables.js';
import { instanceDeletions, TABLES_OF_INSTANCES } from '../schema/instance-deletion.js';
import { timeOf } from './upsert-statement.js';

/** A range of keys that excludes `after` and includes `last`. */
type KeyRange = readonly [after: string, last: string];

const ALL_KEYS: KeyRange = ['0', textOf(makeKey(MAX_PARTITIONS, MAX_KEY_COUNTER))];

/** The tables whose rows are removed with their instance. The audit log is excluded, because its entries outlive the instance. */
const REMOVED_WITH_INSTANCES = TABLES_OF_INSTANCES.filter((table) => table !== 'audit_log');

export class RowRemoval {
  readonly #ownKeys: KeyRange;

  /**
   * Creates the removal for one partition.
   * @param schema the schema's name, quoted for SQL
   */
  constructor(
    private readonly connection: Connection,
    private readonly schema: string,
    private readonly feed: ChangeFeed,
  ) {
    this.#ownKeys = this.#ownKeysAfter(makeKey(feed.partitionId, 0) - 1);
  }

  async follow(deletions: readonly FeedDeletion[]): Promise<void> {
    const of = (type: FeedDeletion['resourceType']) =>
      deletions.filter(({ resourceType }) => resourceType === type);
    // The audit log is kept, because it shows who started and aborted the import.
    if (of('IMPORT').length > 0)
      await this.#clear(EXPORTED_TABLE_NAMES.filter((table) => table !== 'audit_log'));
    await this.#removeInstances(of('PROCESS_INSTANCE').map(({ resourceKey }) => textOf(resourceKey)));
    await this.#removeDecisions(of('DECISION_INSTANCE'));
    for (const { resourceKey } of of('DEFINITION')) await this.#removeDefinition(textOf(resourceKey));
  }

  async purge(): Promise<void> {
    await this.#clear(EXPORTED_TABLE_NAMES);
    await this.connection.query(`DELETE FROM ${this.schema}.undone_rows`);
  }

  /**
   * Moves the exported rows that the server has lost, through a restore or a loss of records, into `undone_rows`. These are the
   * rows with a key above `highestKey`, and the audit entries after `fromPosition`.
   */
  async undoAfter({
    highestKey,
    fromPosition,
  }: Pick<FeedState, 'highestKey' | 'fromPosition'>): Promise<void> {
    for (const table of EXPORTED_TABLE_NAMES) {
      const after = table === 'audit_log' ? makeKey(this.feed.partitionId, fromPosition) : highestKey;
      await this.#removeRange(table, this.#ownKeysAfter(after), 'undone');
    }
  }

  /** Moves all rows of the partitions that were added after the restored backup into `undone_rows`. */
  async undoPartitionsAbove(partitionCount: number): Promise<void> {
    const keys: KeyRange = [textOf(makeKey(partitionCount, MAX_KEY_COUNTER)), ALL_KEYS[1]];
    for (const table of EXPORTED_TABLE_NAMES) await this.#removeRange(table, keys, 'undone');
    await this.connection.query(
      `DELETE FROM ${this.schema}.export_status WHERE partition_id > $1`,
      partitionCount,
    );
  }

  /** One step of retention. A called instance stays as long as its root instance. @returns whether there may be more */
  async expire(endedBeforeMs: number, auditedBeforeMs: number): Promise<boolean> {
    const { connection, schema } = this;
    const cutoff = timeOf('$1::float8');
    const values = [endedBeforeMs, ...this.#ownKeys];
    const instances = await connection.query<{ key: string }>(
      `SELECT process_instance_key AS key FROM ${schema}.process_instances i
       WHERE ended_at < ${cutoff} AND process_instance_key > $2 AND process_instance_key <= $3 AND NOT EXISTS (
         SELECT FROM ${schema}.process_instances root WHERE root.process_instance_key = i.root_process_instance_key
           AND (root.ended_at IS NULL OR root.ended_at >= ${cutoff}))
       ORDER BY ended_at LIMIT ${INSTANCES_PER_REMOVAL}`,
      ...values,
    );
    await this.#removeInstances(instances.map(({ key }) => key));
    if (instances.length === INSTANCES_PER_REMOVAL) return true;
    const withoutInstance = (key: string, time: string): string =>
      `${time} < ${cutoff} AND ${key} > $2 AND ${key} <= $3 AND NOT EXISTS (
         SELECT FROM ${schema}.process_instances i WHERE i.process_instance_key = t.process_instance_key)`;
    // The audit entries of a process instance are removed only when the newest of them has expired. That may be the entry which
    // records the instance's deletion.
    const isExpiredEntry = `${withoutInstance('audit_log_key', 'occurred_at')} AND NOT EXISTS (
      SELECT FROM ${schema}.audit_log a WHERE a.process_instance_key = t.process_instance_key AND a.occurred_at >= ${cutoff})`;
    const counts = [
      await this.#removeSome('audit_log', isExpiredEntry, [auditedBeforeMs, ...this.#ownKeys]),
      await this.#removeSome(
        'decision_instances',
        withoutInstance('decision_evaluation_key', 'evaluated_at'),
        values,
      ),
      await this.#removeSome('undone_rows', `undone_at < ${cutoff}`, [endedBeforeMs]),
    ];
    return counts.includes(ROWS_PER_REMOVAL);
  }

  /**
   * Deletes this partition's rows from the tables. Definitions are deleted regardless of which partition exported them. That is
   * safe, because every partition has all definitions, and those that still exist are exported again.
   */
  async #clear(tables: readonly ExportedTable[]): Promise<void> {
    for (const table of tables)
      await this.#removeRange(table, EXPORTED_TABLES[table].isDeployed ? ALL_KEYS : this.#ownKeys, 'deleted');
  }

  async #removeInstances(keys: readonly string[]): Promise<void> {
    const statements = [
      valueErasure(`${this.schema}.audit_log`, 'process_instance_key = ANY ($1)', "result = 'FAIL'"),
      ...instanceDeletions(this.schema, REMOVED_WITH_INSTANCES),
    ];
    for (let start = 0; start < keys.length; start += INSTANCES_PER_REMOVAL) {
      const some = keys.slice(start, start + INSTANCES_PER_REMOVAL);
      for (const statement of statements) await this.connection.query(statement, some);
    }
  }

  /** Deletes decision instances. A `decisionNumber` of 0 means all decisions of the evaluation. */
  async #removeDecisions(decisions: readonly Omit<FeedDeletion, 'resourceType'>[]): Promise<void> {
    if (decisions.length === 0) return;
    await this.connection.query(
      `DELETE FROM ${this.schema}.decision_instances USING unnest($1::bigint[], $2::integer[]) AS deleted (key, number)
       WHERE decision_evaluation_key = deleted.key AND deleted.number IN (0, decision_number)`,
      decisions.map(({ resourceKey }) => textOf(resourceKey)),
      decisions.map(({ decisionNumber }) => String(decisionNumber)),
    );
  }

  /**
   * Deletes a process definition or a decision requirements graph. Its instances are deleted only if the read model no longer has
   * them. A batch operation deletes the others one by one, and that operation may still be cancelled.
   */
  async #removeDefinition(key: string): Promise<void> {
    const { connection, schema, feed } = this;
    await connection.query(
      `DELETE FROM ${schema}.process_definitions WHERE process_definition_key = $1`,
      key,
    );
    await connection.query(`DELETE FROM ${schema}.elements WHERE process_definition_key = $1`, key);
    await connection.query(
      `DELETE FROM ${schema}.decision_definitions WHERE decision_requirements_key = $1`,
      key,
    );
    for await (const keys of this.#keysWith('process_instances', 'process_definition_key', key))
      await this.#removeInstances(keys.filter((each) => !feed.hasInstance(each)).map(textOf));
    for await (const keys of this.#keysWith('decision_instances', 'decision_requirements_key', key)) {
      const expired = keys.filter((each) => !feed.hasEvaluation(each));
      await this.#removeDecisions(expired.map((resourceKey) => ({ resourceKey, decisionNumber: 0 })));
    }
  }

  async *#keysWith(table: ExportedTable, column: string, value: string): AsyncGenerator<readonly number[]> {
    const key = keyColumnOf(table);
    const [, last] = this.#ownKeys;
    for (let after: string | undefined = this.#ownKeys[0]; after !== undefined;) {
      const rows: readonly { key: string }[] = await this.connection.query(
        `SELECT ${key} AS key FROM ${this.schema}.${table} WHERE ${column} = $1 AND ${key} > $2 AND ${key} <= $3
         ORDER BY 1 LIMIT ${ROWS_PER_REMOVAL}`,
        value,
        after,
        last,
      );
      yield rows.flatMap((row) => keyFromText(row.key) ?? []);
      after = rows[ROWS_PER_REMOVAL - 1]?.key;
    }
  }

  async #removeRange(
    table: ExportedTable,
    [first, last]: KeyRange,
    fate: 'deleted' | 'undone',
  ): Promise<void> {
    const { connection, schema } = this;
    const key = keyColumnOf(table);
    const instance = TABLES_OF_INSTANCES.includes(table) ? 'process_instance_key' : 'NULL';
    const keep = `, kept AS (
      INSERT INTO ${schema}.undone_rows (undone_at, table_name, process_instance_key, content)
      SELECT now(), '${table}', ${instance}, to_jsonb(removed) FROM removed)`;
    for (let after: string | null = first; after !== null;) {
      const [removed]: readonly { highest: string | null }[] = await connection.query(
        `WITH removed AS (DELETE FROM ${schema}.${table} WHERE ${key} = ANY (ARRAY(
           SELECT ${key} FROM ${schema}.${table} WHERE ${key} > $1 AND ${key} <= $2 ORDER BY 1 LIMIT ${ROWS_PER_REMOVAL}))
           RETURNING ${fate === 'undone' ? '*' : key})${fate === 'undone' ? keep : ''}
         SELECT max(${key}) AS highest FROM removed`,
        after,
        last,
      );
      after = removed?.highest ?? null;
    }
  }

  /** Deletes up to `ROWS_PER_REMOVAL` rows that match the condition, and returns their number. */
  async #removeSome(table: string, condition: string, values: readonly Parameter[]): Promise<number> {
    const removed = await this.connection.query(
      `DELETE FROM ${this.schema}.${table} WHERE ctid = ANY (ARRAY(
         SELECT ctid FROM ${this.schema}.${table} t WHERE ${condition} LIMIT ${ROWS_PER_REMOVAL})) RETURNING 1`,
      ...values,
    );
    return removed.length;
  }

  #ownKeysAfter(key: number): KeyRange {
    return [textOf(key), textOf(makeKey(this.feed.partitionId, MAX_KEY_COUNTER))];
  }
}

/** Returns a table's first column, which is always its key or the first part of it. */
function keyColumnOf(table: ExportedTable): string {
  return Object.keys(HISTORY_TABLES[table].columns)[0] ?? '';
}

function textOf(key: number): string {
  return keyToText(key as Key);
}
