/** What the tables need of an event. The engine's state can tell it as well when the event itself is gone. */
import type { RecordOf, ValueType } from '@grevy/protocol';

export type ProjectedEvent<V extends ValueType> = Pick<
  RecordOf<V>,
  'key' | 'value' | 'intent' | 'timestamp' | 'position' | 'partitionId'
>;
