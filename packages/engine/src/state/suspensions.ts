/** The suspended process instances, and the engine's own commands that wait for a resumption (spec 36 §2, ADR 221). */
import {
  isKey,
  type Key,
  type ProcessInstanceRepairValue,
  type ProcessInstanceSuspensionValue,
  VALUE_TYPES,
} from '@grevy/protocol';
import { type Infer, object } from '@grevy/protocol/schema';
import { entityCodec } from './entity-codec.js';
import { GroupIndex } from './table/group-index.js';
import type { TableSet } from './table/table-set.js';
import type { Table } from './table/table.js';

const suspension = object((field) => ({
  suspendedMs: field.long(),
  actor: field.identifier(''),
  /** Whether called instances are suspended too, including one that the instance is about to start. */
  includesCalledInstances: field.boolean(false),
  /** The conditional subscriptions whose variables have changed during the suspension. */
  changedConditionKeys: field.keys(),
}));

export type Suspension = Infer<typeof suspension>;

export class Suspensions {
  /** The suspensions, by process instance key. */
  readonly table: Table<Suspension>;
  /** The deferred commands, by the key of their COMMAND_DEFERRED event, which gives their order. */
  readonly deferredCommands: Table<ProcessInstanceSuspensionValue>;
  /** The migrations and modifications that are applied in parts, by the key of the process instance that they suspend (ADR 271). */
  readonly repairs: Table<ProcessInstanceRepairValue>;
  readonly #commandsByInstance = new GroupIndex<ProcessInstanceSuspensionValue, number>(
    ({ processInstanceKey }) => processInstanceKey,
  );

  constructor(tables: TableSet) {
    this.table = tables.table('suspensions', entityCodec(suspension));
    this.deferredCommands = tables.table(
      'deferred-commands',
      entityCodec(VALUE_TYPES.PROCESS_INSTANCE_SUSPENSION.value),
      [this.#commandsByInstance],
    );
    this.repairs = tables.table('repairs', entityCodec(VALUE_TYPES.PROCESS_INSTANCE_REPAIR.value));
  }

  get isEmpty(): boolean {
    return this.table.size === 0;
  }

  has(processInstanceKey: Key): boolean {
    return this.table.size > 0 && this.table.has(processInstanceKey);
  }

  /**
   * Whether the instance is suspended only internally, while a migration or modification is applied in parts. No client has asked
   * for that suspension, so the instance must not miss a message or signal.
   */
  isOnlyForRepair(processInstanceKey: Key): boolean {
    return this.repairs.size > 0 && this.repairs.get(processInstanceKey)?.wasSuspended === false;
  }

  /**
   * Returns the process instances that are being migrated or modified in parts, and that have this definition as their source or
   * target.
   */
  repairedWith(processDefinitionKey: Key): readonly Key[] {
    return [...this.repairs.entries()].flatMap(([, { processInstanceKey, sourceDefinitionKey, request }]) => {
      const isTarget =
        request?.type === 'PROCESS_INSTANCE_MIGRATION' &&
        request.value.targetProcessDefinitionKey === processDefinitionKey;
      return isTarget || sourceDefinitionKey === processDefinitionKey ? [processInstanceKey] : [];
    });
  }

  /** Yields the deferred commands of an instance, oldest first. The table may change during the iteration. */
  *commandsOf(processInstanceKey: Key): Generator<readonly [Key, ProcessInstanceSuspensionValue]> {
    if (this.deferredCommands.size === 0) return;
    for (const key of this.#commandsByInstance.keysOf(processInstanceKey)) {
      if (isKey(key)) yield [key, this.deferredCommands.getOrThrow(key)];
    }
  }

  /**
   * Removes what is stored here about a process instance that has ended: its suspension, its deferred commands, and any migration
   * or modification in progress (`repairs`).
   */
  forget(processInstanceKey: Key): void {
    if (this.table.size > 0) this.table.delete(processInstanceKey);
    if (this.repairs.size > 0) this.repairs.delete(processInstanceKey);
    if (this.deferredCommands.size === 0) return;
    for (const key of this.#commandsByInstance.keysOf(processInstanceKey)) this.deferredCommands.delete(key);
  }
}
