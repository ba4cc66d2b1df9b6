/** The deleted process definitions that still have running instances, on this partition or on others (ADR 119). */
import { type Key, type ProcessDrainingValue, VALUE_TYPES } from '@grevy/protocol';
import { type Infer, object } from '@grevy/protocol/schema';
import { entityCodec } from './entity-codec.js';
import type { TableSet } from './table/table-set.js';
import type { Table } from './table/table.js';

const drainingDefinition = object((field) => ({
  /** One entry for each partition on which the definition still has instances. The list is never empty. */
  partitions: field.listOf(VALUE_TYPES.PROCESS_DRAINING.value),
}));

export class DrainingDefinitions {
  readonly #table: Table<Infer<typeof drainingDefinition>>;

  constructor(
    tables: TableSet,
    private readonly partitionId: number,
  ) {
    this.#table = tables.table('draining-definitions', entityCodec(drainingDefinition));
  }

  get isEmpty(): boolean {
    return this.#table.size === 0;
  }

  /** Returns one entry for each partition on which the definition is draining. */
  of(processDefinitionKey: Key): readonly ProcessDrainingValue[] {
    return this.#table.get(processDefinitionKey)?.partitions ?? [];
  }

  /** Returns this partition's entry, or undefined if the definition is not draining on this partition. */
  ownOf(processDefinitionKey: Key): ProcessDrainingValue | undefined {
    if (this.isEmpty) return undefined;
    return this.of(processDefinitionKey).find(({ partitionId }) => partitionId === this.partitionId);
  }

  get all(): readonly ProcessDrainingValue[] {
    return this.isEmpty ? [] : [...this.#table.entries()].flatMap(([, { partitions }]) => partitions);
  }

  get own(): readonly ProcessDrainingValue[] {
    return this.all.filter(({ partitionId }) => partitionId === this.partitionId);
  }

  add(value: ProcessDrainingValue): void {
    this.#table.put(value.processDefinitionKey, { partitions: [...this.#othersThan(value), value] });
  }

  remove(value: ProcessDrainingValue): void {
    const partitions = this.#othersThan(value);
    if (partitions.length === 0) this.#table.delete(value.processDefinitionKey);
    else this.#table.put(value.processDefinitionKey, { partitions });
  }

  #othersThan({ processDefinitionKey, partitionId }: ProcessDrainingValue): readonly ProcessDrainingValue[] {
    return this.of(processDefinitionKey).filter((each) => each.partitionId !== partitionId);
  }
}
