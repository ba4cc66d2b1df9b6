/** A projector turns log records into the rows of one kind of entity in the read model. */
import type { AnyRecord, RecordFor, RecordOf } from '@grevy/protocol';

/** The value types that name the read model among their `consumers`. */
export type ProjectedType = RecordFor<'read model'>['valueType'];

/** A projector has one function for the events of each of the given value types. */
export type Projector<Types extends ProjectedType> = {
  readonly [V in Types]: (event: RecordOf<V>) => void;
} & {
  /**
   * Receives every record, including commands and rejections. It is called for all entities before any of them applies the record
   * as an event.
   */
  readonly everyRecord?: (record: AnyRecord) => void;
};

export interface ProjectionStart {
  readonly partitionId: number;
  /** The position of the last record that the tables already have. */
  readonly position: number;
}
