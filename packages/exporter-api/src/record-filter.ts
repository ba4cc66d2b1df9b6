/**
 * The filter with which an exporter selects its records. Both predicates must be pure functions of their argument (spec 04 §A4).
 */
import type { RecordType, ValueType } from '@grevy/protocol';

export interface RecordFilter {
  acceptType(recordType: RecordType): boolean;
  acceptValue(valueType: ValueType): boolean;
}

/** The default filter, which accepts every record. */
export const ACCEPT_ALL: RecordFilter = { acceptType: () => true, acceptValue: () => true };
