/** Hands each record to the entities that project it. */
import type { AnyRecord } from '@grevy/protocol';
import { ALL_ENTITIES, type UnprojectedType } from '../entities/entities.js';
import { applyHistoryDeletion } from './history-deletion.js';
import type { ProjectionStart, Projector } from './projector.js';
import type { Tables } from './tables.js';

type Handler = (record: AnyRecord) => void;

/**
 * A compile-time check. Compilation fails if a value type declares the read model as a consumer, but no entity has a projection
 * for it.
 */
type EventsOfAllEntities = Projector<UnprojectedType>;

export class Projectors {
  readonly #ofEveryRecord: Handler[] = [];
  readonly #ofEvents = new Map<string, Handler[]>();

  constructor(tables: Tables, start: ProjectionStart) {
    const deletions: EventsOfAllEntities = {
      HISTORY_DELETION: (event) => applyHistoryDeletion(tables, event),
    };
    for (const projector of [...ALL_ENTITIES.map(({ projection }) => projection(tables, start)), deletions]) {
      const { everyRecord, ...ofEvents } = projector;
      if (everyRecord !== undefined) this.#ofEveryRecord.push(everyRecord);
      // A handler is called only with events of its own value type.
      for (const [valueType, handler] of Object.entries<unknown>(ofEvents)) {
        this.#ofEvents.set(valueType, [...(this.#ofEvents.get(valueType) ?? []), handler as Handler]);
      }
    }
  }

  apply(record: AnyRecord): void {
    for (const handler of this.#ofEveryRecord) handler(record);
    const handlers = record.recordType === 'EVENT' ? this.#ofEvents.get(record.valueType) : undefined;
    if (handlers !== undefined) for (const handler of handlers) handler(record);
  }
}
