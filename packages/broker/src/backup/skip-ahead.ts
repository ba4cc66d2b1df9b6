/** After records were lost, a partition skips the keys and positions that those records may have had (ADR 76). */
import { type AppendRequest, encodeRecords } from '@grevy/log';
import { MAX_KEY_COUNTER, NO_KEY, type RecordOf, PLAIN_ENVELOPE } from '@grevy/protocol';
import { MAX_POSITIONS_OF_BATCH, SKIP_EPOCH_MS, SKIP_MARGIN, SKIPPED_PER_MS } from '../limits.js';
import type { PartitionEnd } from './partition-end.js';

export interface Skip extends PartitionEnd {
  /**
   * The lower bound for a restored partition's new key counters and log positions. The partition skips ahead to values above it.
   */
  readonly floor: number;
  readonly timestamp: number;
  readonly brokerVersion: string;
}

/**
 * Returns the number above which keys and log positions continue after a restore. It is derived from the clock, so that two
 * independent restores get different numbers. Multiples of `SKIP_MARGIN` are added until it is safely above `highestKnown`.
 * @param highestKnown the highest key counter or position that the partition is known to have reached
 * @throws RangeError when no keys would be left
 */
export function floorOfSkip(highestKnown: number, nowMs: number): number {
  const byClock = Math.floor(nowMs - SKIP_EPOCH_MS) * SKIPPED_PER_MS;
  const margins = Math.max(0, Math.ceil((highestKnown - byClock) / SKIP_MARGIN) + 1);
  const floor = byClock + margins * SKIP_MARGIN;
  if (floor + SKIP_MARGIN <= MAX_KEY_COUNTER) return floor;
  throw new RangeError(
    `Keys cannot continue above ${floor}, because they end at ${MAX_KEY_COUNTER} (MAX_KEY_COUNTER). Check the clock of this machine.`,
  );
}

/**
 * Yields the filler batches with which a log jumps ahead to the position `skip.floor`. Each batch covers an equal range of
 * positions, but contains only two records: one at its first position and one at its last.
 */
export function* batchesOfSkip(skip: Skip): Generator<AppendRequest> {
  let { position } = skip;
  for (let left = Math.ceil((skip.floor - position) / MAX_POSITIONS_OF_BATCH); left > 0; left--) {
    const firstPosition = position + 1;
    const recordCount = Math.floor((skip.floor - position) / left);
    position += recordCount;
    const payload = encodeRecords([skippedAt(firstPosition, skip), skippedAt(position, skip)]);
    yield { firstPosition, recordCount, payload };
  }
}

function skippedAt(position: number, skip: Skip): RecordOf<'LOWEST_KEY'> {
  return {
    ...PLAIN_ENVELOPE,
    position,
    key: NO_KEY,
    timestamp: skip.timestamp,
    recordType: 'EVENT',
    valueType: 'LOWEST_KEY',
    intent: 'SKIPPED',
    brokerVersion: skip.brokerVersion,
    partitionId: skip.partitionId,
    value: { counter: skip.floor, previousCounter: skip.keyCounter },
  };
}
