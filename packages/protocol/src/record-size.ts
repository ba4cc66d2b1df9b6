/**
 * Computes the size that a record would have in Zeebe's log, because the size limit of a batch counts those bytes (spec 10
 * §1.2.2).
 */
import { utf8Size } from './message-pack-size.js';
import type { AnyRecord } from './record.js';
import { valueTypeDescription } from './value-types.js';

export type SizedRecord = Pick<AnyRecord, 'rejectionReason' | 'valueType' | 'value'>;

/** The size of a record's binary metadata, not counting its strings. */
const ENVELOPE_BYTES = 128;
const MAX_BYTES_PER_UNIT = 3;

/** Returns the exact size of a record in bytes. This scans all of its strings, so try `estimateRecordSize` first. */
export function measureRecordSize({ rejectionReason, valueType, value }: SizedRecord): number {
  return (
    ENVELOPE_BYTES + utf8Size(rejectionReason) + valueTypeDescription(valueType).value.measureSize(value)
  );
}

/** Returns a cheap upper bound of `measureRecordSize`. */
export function estimateRecordSize({ rejectionReason, valueType, value }: SizedRecord): number {
  return (
    ENVELOPE_BYTES +
    MAX_BYTES_PER_UNIT * rejectionReason.length +
    valueTypeDescription(valueType).value.estimateSize(value)
  );
}
