/** The timer start events that are paused. A pause belongs to the process and not to a version (spec 12 §12.11.6). */
import { object } from '@grevy/protocol/schema';
import { entityCodec } from './entity-codec.js';
import { tenantScoped } from './process-definition.js';
import type { TableSet } from './table/table-set.js';

/** The element id that selects all timer start events of a process. */
export const ALL_START_TIMERS = '';

const pause = object((field) => ({ elementIds: field.identifiers() }));

interface Process {
  readonly tenantId: string;
  readonly bpmnProcessId: string;
}

export class PausedSchedules {
  readonly #table;

  constructor(tables: TableSet) {
    this.#table = tables.stringTable('paused-schedules', entityCodec(pause));
  }

  of({ tenantId, bpmnProcessId }: Process): readonly string[] {
    return this.#table.get(tenantScoped(tenantId, bpmnProcessId))?.elementIds ?? [];
  }

  has(process: Process, elementId: string): boolean {
    return this.of(process).some((id) => id === ALL_START_TIMERS || id === elementId);
  }

  set({ tenantId, bpmnProcessId }: Process, elementIds: readonly string[]): void {
    const key = tenantScoped(tenantId, bpmnProcessId);
    if (elementIds.length === 0) this.#table.delete(key);
    else this.#table.put(key, { elementIds });
  }
}
