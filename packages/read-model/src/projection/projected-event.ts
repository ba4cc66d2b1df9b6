/**
 * The fields of a log event that the projections need. If the log no longer has the event, the restore of the read model rebuilds
 * these fields from the engine's state.
 */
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

/**
 * Returns the columns for the end of an instance.
 * @param event an ELEMENT_COMPLETED or ELEMENT_TERMINATED event
 */
export function endOf({ intent, timestamp, position }: ProjectedEvent<'PROCESS_INSTANCE'>): End {
  const state = intent === 'ELEMENT_COMPLETED' ? COMPLETED : TERMINATED;
  return { state, endedMs: timestamp, until: position, tokens: null };
}
