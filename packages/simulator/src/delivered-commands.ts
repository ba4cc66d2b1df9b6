/**
 * Checks in the logs that each message, signal, deployment and deletion takes effect exactly once on every partition that it is
 * meant for.
 */
import { keyToText, type AnyRecord } from '@grevy/protocol';
import { NOTE } from './simulated-broadcaster.js';

/** The event that each partition writes for a distributed command. */
const DISTRIBUTED_EVENTS: Partial<Record<AnyRecord['valueType'], AnyRecord['intent']>> = {
  SIGNAL: 'BROADCASTED',
  DEPLOYMENT: 'CREATED',
  RESOURCE_DELETION: 'DELETED',
};

export class DeliveredCommands {
  readonly #expected = new Set<string>();
  readonly #delivered = new Set<string>();

  constructor(private readonly partitionCount: number) {}

  get count(): number {
    return this.#delivered.size;
  }

  /** Names an expected delivery that has not taken effect yet, if there is one. */
  get missing(): string | undefined {
    return [...this.#expected].find((delivery) => !this.#delivered.has(delivery));
  }

  /**
   * Registers the deliveries that a record announces or completes.
   * @throws {Error} if a delivery takes effect twice
   */
  note(record: AnyRecord): void {
    const { valueType, intent, key, value, partitionId } = record;
    if (valueType === 'MESSAGE' && intent === 'PUBLISHED' && value.name === NOTE) {
      this.#expected.add(`Message ${keyToText(key)}`);
    } else if (valueType === 'PROCESS_MESSAGE_SUBSCRIPTION' && intent === 'CORRELATED') {
      this.#deliver(`Message ${keyToText(value.messageKey)}`);
    } else if (DISTRIBUTED_EVENTS[valueType] === intent) {
      const on = (id: number) => `${valueType} ${keyToText(key)} on partition ${id}`;
      for (let id = 1; id <= this.partitionCount; id += 1) this.#expected.add(on(id));
      this.#deliver(on(partitionId));
    }
  }

  #deliver(delivery: string): void {
    if (this.#delivered.has(delivery)) throw new Error(`${delivery} took effect twice.`);
    this.#delivered.add(delivery);
  }
}
