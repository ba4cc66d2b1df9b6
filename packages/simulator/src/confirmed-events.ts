/** Reads from the logs of a simulated cluster which events have happened, and checks that each has happened once. */
import { decodeRecords, LOG_START } from '@grevy/log';
import { keyToText, type AnyRecord } from '@grevy/protocol';
import type { BatchOperationEvents } from './batch-operation-events.js';
import type { DeliveredCommands } from './delivered-commands.js';
import type { ObservedLog } from './observed-log.js';

export class ConfirmedEvents {
  /** The keys of the process instances that have completed. */
  readonly ended = new Set<string>();
  /** The keys of the jobs that have been completed. */
  readonly completed = new Set<string>();
  /** The total number of leader epochs in the logs. */
  epochs = 0;
  commands = 0;
  /** The records of all partitions, in the order of each partition. */
  readonly records: AnyRecord[] = [];
  /** Maps each record to the first record of the log append that contains it. */
  readonly #appends = new Map<AnyRecord, AnyRecord | undefined>();
  readonly #created = new Set<string>();
  /**
   * The variables of each started `order` instance. Every order has different variables, so a repetition is a duplicate start.
   */
  readonly #orders = new Set<string>();

  constructor(
    readonly deliveries: DeliveredCommands,
    readonly batchOperations: BatchOperationEvents,
  ) {}

  /**
   * Follows a log while it grows, because compaction would remove its beginning before the simulation ends.
   * @throws {Error} if an event occurs twice
   */
  async follow(log: ObservedLog): Promise<never> {
    for await (const { payload, leader } of log.follow(LOG_START, new AbortController().signal)) {
      if (leader !== undefined) this.epochs += 1;
      const records = payload.length > 0 ? decodeRecords(payload) : [];
      for (const record of records) {
        this.#appends.set(record, records[0]);
        this.#note(record);
      }
    }
    throw new Error('The log has ended.');
  }

  shareAppend(one: AnyRecord, other: AnyRecord): boolean {
    return this.#appends.get(one) === this.#appends.get(other);
  }

  #note(record: AnyRecord): void {
    if (record.recordType === 'COMMAND') this.commands += 1;
    this.deliveries.note(record);
    this.batchOperations.note(record);
    this.records.push(record);
    this.#noteOrder(record);
    const seen = this.#eventsLike(record);
    if (seen === undefined) return;
    const key = keyToText(record.key);
    if (seen.has(key)) throw new Error(`Key ${key} was created, completed or ended twice.`);
    seen.add(key);
  }

  #noteOrder({ valueType, intent, value }: AnyRecord): void {
    if (valueType !== 'PROCESS_INSTANCE_CREATION' || intent !== 'CREATED' || value.bpmnProcessId !== 'order')
      return;
    if (this.#orders.has(value.variables))
      throw new Error(`An order was started twice: ${value.variables.slice(0, 40)}`);
    this.#orders.add(value.variables);
  }

  #eventsLike({ valueType, intent, value }: AnyRecord): Set<string> | undefined {
    if (valueType === 'JOB' && intent === 'CREATED') return this.#created;
    if (valueType === 'JOB' && intent === 'COMPLETED') return this.completed;
    const isEnd = valueType === 'PROCESS_INSTANCE' && intent === 'ELEMENT_COMPLETED';
    return isEnd && 'bpmnElementType' in value && value.bpmnElementType === 'PROCESS'
      ? this.ended
      : undefined;
  }
}
