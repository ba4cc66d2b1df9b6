/**
 * Checks in the logs of a simulated cluster that each item of a batch operation is executed once, and only while the operation
 * runs.
 */
import { keyToText, type AnyRecord, type Key } from '@grevy/protocol';

/** The state of a batch operation on one partition, according to that partition's log. */
interface Part {
  /** The intent of the operation's last life cycle event. */
  state: string;
  itemCount: number;
  readonly openItems: Set<Key>;
}

const RUNNING_STATES = ['STARTED', 'RESUMED'];
const END_STATES = ['COMPLETED', 'CANCELED', 'FAILED'];

export class BatchOperationEvents {
  /** The number of items that have been executed, skipped or failed. */
  outcomes = 0;
  /** The state of each operation on each partition, by operation key and partition ID. */
  readonly #parts = new Map<Key, Map<number, Part>>();

  constructor(private readonly partitionCount: number) {}

  /**
   * Updates the state with a record from a log.
   * @throws {Error} if an item is executed twice, or while its operation is not running
   */
  note({ recordType, valueType, intent, key, value, partitionId }: AnyRecord): void {
    if (recordType !== 'EVENT') return;
    if (valueType === 'BATCH_OPERATION_CREATION') {
      const parts = this.#parts.get(key) ?? new Map<number, Part>();
      this.#parts.set(key, parts.set(partitionId, { state: intent, itemCount: 0, openItems: new Set() }));
    }
    const part = this.#parts.get(key)?.get(partitionId);
    if (part === undefined) return;
    const name = `Batch operation ${keyToText(key)} on partition ${partitionId}`;
    if (valueType === 'BATCH_OPERATION_CHUNK') {
      for (const { itemKey } of value.items) part.openItems.add(itemKey);
      part.itemCount += value.items.length;
    } else if (valueType === 'BATCH_OPERATION_EXECUTION') {
      if (!RUNNING_STATES.includes(part.state)) throw new Error(`${name} runs while it is ${part.state}.`);
      if (!part.openItems.delete(value.itemKey)) throw new Error(`${name} executes an item twice.`);
      this.outcomes += 1;
    } else if (valueType === 'BATCH_OPERATION_LIFECYCLE_MANAGEMENT' && intent !== 'PARTITION_COMPLETED') {
      if (END_STATES.includes(part.state))
        throw new Error(`${name} is ${intent} after it was ${part.state}.`);
      if (intent === 'COMPLETED' && part.openItems.size > 0)
        throw new Error(`${name} is completed too early.`);
      part.state = intent;
    }
  }

  /**
   * Describes an operation that has not ended or lacks items, or returns undefined if there is none.
   * @param confirmed the number of items of each operation whose creation was confirmed to a client
   */
  problem(confirmed: Iterable<readonly [Key, number]>): string | undefined {
    for (const [key, parts] of this.#parts) {
      const ended = [...parts.values()].filter(({ state }) => END_STATES.includes(state));
      if (ended.length < this.partitionCount) return `Batch operation ${keyToText(key)} does not end.`;
    }
    for (const [key, selected] of confirmed) {
      const parts = [...(this.#parts.get(key)?.values() ?? [])];
      const logged = parts.reduce((sum, { itemCount }) => sum + itemCount, 0);
      if (parts.length > 0 && logged === selected) continue;
      return `Batch operation ${keyToText(key)} was confirmed with ${selected} items, and has ${logged}.`;
    }
    return undefined;
  }
}
