/** The part of an entity that turns records into rows. */
import type { AnyRecord, RecordFor, RecordOf } from '@grevy/protocol';

/** The value types that name the read model among their `consumers`. */
export type ProjectedType = RecordFor<'read model'>['valueType'];

/** Has one function for the events of each of these value types. */
export type Projector<Types extends ProjectedType> = {
  readonly [V in Types]: (event: RecordOf<V>) => void;
} & {
  /** Also gets commands and rejections. All entities see a record this way before any of them applies it as an event. */
  readonly everyRecord?: (record: AnyRecord) => void;
};

export interface ProjectionStart {
  readonly partitionId: number;
  /** The position of the last record that the tables already have. */
  readonly position: number;
}
