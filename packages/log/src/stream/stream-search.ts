/**
 * Finds a position in a replicated log. That takes a few reads near the start of the log, and otherwise a logarithmic number of
 * reads.
 */
import type { DecodedBatch } from '../batch-format.js';
import { LOG_START } from '../chain-position.js';
import type { StreamEntry } from '../entry-stream.js';
import { MAX_STREAM_APPENDS_IN_FLIGHT, SEARCH_READ_BYTES } from '../limits.js';
import { LogError } from '../log-error.js';
import type { LogCursor } from '../partition-log.js';
import type { StreamAccess } from './stream-access.js';
import { decodeEntry } from './stream-batch.js';
import { StreamChain } from './stream-chain.js';

interface PlacedBatch {
  readonly entry: number;
  readonly batch: DecodedBatch;
}

/**
 * Returns the cursor before the batch that contains a position, or the end of the log if no batch contains it yet.
 * @throws {LogError} TRIMMED, CORRUPT
 */
export async function findInStream(access: StreamAccess, position: number | 'start'): Promise<LogCursor> {
  const first = await firstBatch(access);
  if (first === undefined) return LOG_START;
  const start = cursorBefore(first);
  if (position === 'start') return start;
  if (position <= start.position) {
    throw new LogError(
      'TRIMMED',
      `Position ${position} is no longer in the log; it begins at position ${start.position + 1}.`,
    );
  }
  const near = await lastBeginningAtOrBelow(access, first.entry, position);
  const before = near <= first.entry ? start : await cursorBehindLast(access, first.entry, near - 1);
  const found = before && (await readUpTo(access, before, position));
  // The log was compacted during the search, or a replica had missed an earlier compaction, so the search restarts.
  return found ?? findInStream(access, position);
}

async function cursorBehindLast(
  access: StreamAccess,
  first: number,
  last: number,
): Promise<LogCursor | undefined> {
  const before = await lastCounted(access, first, last);
  return before && cursorBehind(before);
}

/**
 * Returns the last valid log entry up to `last`. The stream may also contain late writes of a deposed leader, which are skipped.
 * A write is late if an entry before it has a higher epoch.
 * @param first an entry that is known to belong to the log
 * @returns undefined if the entries near `last` have been compacted
 */
export async function lastCounted(
  access: StreamAccess,
  first: number,
  last: number,
): Promise<PlacedBatch | undefined> {
  let counted: PlacedBatch | undefined;
  for (let next = Math.max(first, last - MAX_STREAM_APPENDS_IN_FLIGHT); next <= last; next += 1) {
    for (const entry of await nextEntries(access, next)) {
      if (entry.entry > last) break;
      const found = placed(access, entry);
      if (found.batch.epoch >= (counted?.batch.epoch ?? 0)) counted = found;
      next = entry.entry;
    }
  }
  return counted;
}

/** Returns the oldest batch, or undefined if the stream is empty. */
async function firstBatch(access: StreamAccess): Promise<PlacedBatch | undefined> {
  const first = await access.firstEntry();
  return first && placed(access, first);
}

/**
 * Searches for the last stream entry whose batch begins at or below `position`. A deposed leader's late write can have a higher
 * log position than the entries after it. The result may therefore be too early an entry, but it is never too late.
 */
async function lastBeginningAtOrBelow(
  access: StreamAccess,
  first: number,
  position: number,
): Promise<number> {
  // The log is compacted regularly, so the wanted position is often near its start.
  const oldest = await access.read(first, SEARCH_READ_BYTES);
  const known = new Map(oldest.map(({ entry, bytes }) => [entry, bytes]));
  const isAtOrBelow = async (entry: number) => {
    const bytes = known.get(entry) ?? (await access.entryAt(entry));
    return bytes !== undefined && placed(access, { entry, bytes }).batch.firstPosition <= position;
  };
  let low = first;
  let high = oldest.at(-1)?.entry ?? first;
  if (high === first || (await isAtOrBelow(high))) {
    low = high;
    let step = 1;
    for (; await isAtOrBelow(low + step); step *= 2) low += step;
    high = low + step;
  }
  while (high - low > 1) {
    const middle = Math.floor((low + high) / 2);
    if (await isAtOrBelow(middle)) low = middle;
    else high = middle;
  }
  return low;
}

/**
 * Reads forward to the cursor before the batch that contains `position`. Returns undefined if the next entry has been compacted.
 */
async function readUpTo(
  access: StreamAccess,
  from: LogCursor,
  position: number,
): Promise<LogCursor | undefined> {
  const chain = new StreamChain(access.partitionId, from);
  for (;;) {
    const entries = await nextEntries(access, chain.nextEntry);
    const [next] = entries;
    if (next === undefined) return chain.cursor;
    if (next.entry > chain.nextEntry) return undefined;
    for (const entry of entries) {
      const before = chain.cursor;
      const batch = chain.accept(entry);
      if (batch !== undefined && batch.lastPosition >= position) return before;
    }
  }
}

/** Reads the next entries from a replica. If it has none, the stream's leader is queried, because the replica may lag. */
async function nextEntries(access: StreamAccess, entry: number): Promise<readonly StreamEntry[]> {
  const entries = await access.read(entry, SEARCH_READ_BYTES);
  if (entries.length > 0) return entries;
  const bytes = await access.entryAt(entry);
  return bytes === undefined ? [] : [{ entry, bytes }];
}

function placed({ partitionId }: StreamAccess, { entry, bytes }: StreamEntry): PlacedBatch {
  return { entry, batch: decodeEntry(partitionId, entry, bytes) };
}

function cursorBehind({ entry, batch }: PlacedBatch): LogCursor {
  const { lastPosition, epoch, batchNumber, hash } = batch;
  return { position: lastPosition, epoch, batchNumber, hash, entry };
}

/**
 * Returns the log cursor just before a batch. The cursor gets the batch's own epoch, because the entry with which the leader
 * began that epoch may have been compacted.
 */
function cursorBefore({ entry, batch }: PlacedBatch): LogCursor {
  const { firstPosition, epoch, batchNumber, previousHash } = batch;
  if (batchNumber === 1) return LOG_START;
  return {
    position: firstPosition - 1,
    epoch,
    batchNumber: batchNumber - 1,
    hash: previousHash,
    entry: entry - 1,
  };
}
