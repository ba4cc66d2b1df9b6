/**
 * Checks the scopes that a transaction changes for deadlocks, so that no query has to visit healthy instances. The check is
 * driven by changed rows rather than by events, which covers modifications, migrations, imports and the filling of gaps alike.
 */
import { type AnyRecord, BPMN_ELEMENT_TYPES } from '@grevy/protocol';
import type { Changes } from '../../projection/changes.js';
import type { RowTable } from '../../storage/row-table.js';
import type { Database, Statement } from '../../storage/sqlite.js';
import { ACTIVE } from '../../storage/states.js';
import type { ElementInstanceRow } from '../element-instances/row.js';
import type { ProcessInstanceRow } from '../process-instances/row.js';
import { ScopeCheck, type WaitingScope } from './scope-check.js';

const SCOPE_TYPES = BPMN_ELEMENT_TYPES.flatMap((type, index) => (type.includes('SUB_PROCESS') ? index : []));

interface ScopeTables {
  readonly database: Database;
  readonly processInstances: RowTable<ProcessInstanceRow>;
  readonly elementInstances: RowTable<ElementInstanceRow>;
  readonly changes: Changes;
}

export class DeadlockProjection {
  /**
   * The scopes of each unprocessed element command, by the command's log position. Such a command represents a token between two
   * elements, which no row shows, so its scope could wrongly look deadlocked. The scope is checked only after the command has
   * been processed.
   */
  readonly #pending = new Map<number, { readonly scopes: readonly number[]; readonly instance: number }>();
  /** The keys of the scopes to check for a deadlock at the next write, because one of their commands has been processed. */
  #settled: number[] = [];
  readonly #check: ScopeCheck;
  readonly #any: Statement;
  readonly #delete: Statement;

  constructor(private readonly tables: ScopeTables) {
    const { database } = tables;
    this.#check = new ScopeCheck(database);
    this.#any = database.prepare('SELECT 1 FROM deadlocks LIMIT 1');
    this.#delete = database.prepare('DELETE FROM deadlocks WHERE scope IN (SELECT value FROM json_each(?))');
  }

  observe(record: AnyRecord): void {
    const processed = this.#pending.size > 0 ? this.#pending.get(record.sourceRecordPosition) : undefined;
    if (processed !== undefined) {
      this.#pending.delete(record.sourceRecordPosition);
      this.#settled.push(...processed.scopes);
      this.tables.changes.touch(
        processed.instance,
        this.tables.processInstances.find(processed.instance)?.definition,
      );
    }
    if (record.recordType === 'EVENT' || record.processedInBatch || record.valueType !== 'PROCESS_INSTANCE')
      return;
    const { flowScopeKey, processInstanceKey: instance } = record.value;
    const scopes = [flowScopeKey, record.key].filter((key) => key > 0);
    // A token that has to wait at a join changes no row; the log shows only a rejected command. So every rejected element command
    // triggers a check of its scope. The scope is taken from the rejection and not from `#pending`, which is empty after a
    // restart.
    if (record.recordType === 'COMMAND_REJECTION') this.#settled.push(flowScopeKey);
    else if (instance > 0) this.#pending.set(record.position, { scopes, instance });
  }

  /** Checks the changed scopes. It must run after the instances were written, in the same transaction. */
  write(): void {
    const scopes = this.#changedScopes();
    for (const command of this.#pending.values()) for (const key of command.scopes) scopes.delete(key);
    if (this.#any.get() !== undefined) this.#delete.run(JSON.stringify([...scopes.keys()]));
    for (const [key, someActive] of scopes) {
      const scope = this.#waitingScope(key);
      if (scope !== undefined) this.#check.run(scope, someActive);
    }
  }

  written(): void {
    this.#settled = [];
  }

  /**
   * Returns the scopes that have changed, by key. Each is mapped to the element IDs of its active child instances that have
   * changed.
   */
  #changedScopes(): Map<number, number[]> {
    const { processInstances, elementInstances } = this.tables;
    const keys = [...this.#settled, ...processInstances.unwrittenKeys()];
    const scopes = new Map<number, number[]>(keys.map((key) => [key, []]));
    for (const { key, type, scope, instance, state, element } of elementInstances.changedRows()) {
      if (SCOPE_TYPES.includes(type) && !scopes.has(key)) scopes.set(key, []);
      if (!scopes.has(scope ?? instance)) scopes.set(scope ?? instance, []);
      if (state === ACTIVE) scopes.get(scope ?? instance)?.push(element);
    }
    return scopes;
  }

  #waitingScope(key: number): WaitingScope | undefined {
    const { processInstances, elementInstances } = this.tables;
    const row = processInstances.find(key) ?? elementInstances.find(key);
    if (row?.state !== ACTIVE || row.tokens === null) return undefined;
    const instance = 'instance' in row ? processInstances.find(row.instance) : row;
    return instance && { key, instance: instance.key, definition: instance.definition, tokens: row.tokens };
  }
}
