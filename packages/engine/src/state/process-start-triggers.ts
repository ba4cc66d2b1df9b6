/**
 * Stores each event trigger, such as a message or a timer, that has fired a start event of a process. It is kept until the new
 * process instance consumes it (spec 11 §11.2).
 */
import type { Key } from '@grevy/protocol';
import { object, type Infer } from '@grevy/protocol/schema';
import { entityCodec } from './entity-codec.js';
import { eventTrigger, type EventTrigger } from './event-scope.js';
import { GroupIndex } from './table/group-index.js';
import type { Table } from './table/table.js';
import type { TableSet } from './table/table-set.js';

export const processStartTrigger = object((field) => ({
  processDefinitionKey: field.key(),
  trigger: field.object(eventTrigger),
}));
export type ProcessStartTrigger = Infer<typeof processStartTrigger>;

export class ProcessStartTriggers {
  /** The start triggers, by trigger key. */
  readonly table: Table<ProcessStartTrigger>;
  readonly #byInstance = new GroupIndex<ProcessStartTrigger, number>(
    ({ trigger }) => trigger.processInstanceKey,
  );

  constructor(tables: TableSet) {
    this.table = tables.table('process-start-triggers', entityCodec(processStartTrigger), [this.#byInstance]);
  }

  /**
   * Returns the event trigger that starts this instance. Zeebe instead always reads the oldest trigger of the process definition.
   * This deliberately differs: in Zeebe, a banned instance can leave its trigger behind, and that keeps all later instances from
   * starting.
   */
  of(processInstanceKey: Key): EventTrigger | undefined {
    const key = this.#byInstance.first(processInstanceKey);
    return key === undefined ? undefined : this.table.get(key)?.trigger;
  }

  deleteOf(processInstanceKey: Key): void {
    const trigger = this.of(processInstanceKey);
    if (trigger !== undefined) this.table.delete(trigger.key);
  }
}
