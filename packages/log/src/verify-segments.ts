/** Reads a local log from its oldest batch on, which checks every checksum and the hash chain. */
import type { Pace } from '@grevy/runtime';
import { VERIFIED_BYTES_PER_STEP } from './limits.js';
import { LocalLogReader, type LocalLogReaderOptions } from './local-log-reader.js';

/**
 * Reads all batches up to `lastBatchNumber`, at the given pace.
 * @throws {LogError} CORRUPT if a checksum or the hash chain is wrong
 */
export async function verifySegments(
  options: LocalLogReaderOptions,
  lastBatchNumber: number,
  pace: Pace,
): Promise<void> {
  const reader = await LocalLogReader.open(options, 'start');
  try {
    for (let bytes = 0; ;) {
      const batch = await reader.nextBatch(lastBatchNumber);
      if (batch === undefined) return;
      bytes += batch.byteLength;
      if (bytes < VERIFIED_BYTES_PER_STEP) continue;
      await pace({ copiedBytes: bytes });
      bytes = 0;
    }
  } finally {
    await reader.close();
  }
}
