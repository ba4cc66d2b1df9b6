/** The parts of an event that the tables need. Restoring makes them up from the engine's state when the event itself is gone. */
import type { RecordOf, ValueType } from '@grevy/protocol';
import { COMPLETED, TERMINATED } from '../storage/states.js';

export type ProjectedEvent<V extends ValueType> = Pick<
  RecordOf<V>,
  'key' | 'value' | 'intent' | 'timestamp' | 'position' | 'partitionId'
> &
  Partial<Pick<RecordOf<V>, 'brokerVersion' | 'sourceRecordPosition'>>;

/** The columns that the end of a process instance or an element instance sets. */
export interface End {
  readonly state: number;
  readonly endedMs: number;
  readonly until: number;
  readonly tokens: null;
}

/** @param event ELEMENT_COMPLETED or ELEMENT_TERMINATED */
export function endOf({ intent, timestamp, position }: ProjectedEvent<'PROCESS_INSTANCE'>): End {
  const state = intent === 'ELEMENT_COMPLETED' ? COMPLETED : TERMINATED;
  return { state, endedMs: timestamp, until: position, tokens: null };
}
