/** Finds the place of a position in a replicated log: in a few reads near its beginning, further on in as many as its length has bits. */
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
 * The cursor before the batch that holds a position, or behind the last one.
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
  // Compacted since the search began, or before, and a replica did not know: it begins again, with what is left.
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
 * The last entry up to `last` that counts. A late write of a deposed leader has an initial entry of a higher epoch
 * closely before it.
 * @param first an entry that counts
 * @returns undefined when those next to `last` have been compacted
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

/** Undefined in an empty stream. */
async function firstBatch(access: StreamAccess): Promise<PlacedBatch | undefined> {
  const first = await access.firstEntry();
  return first && placed(access, first);
}

/**
 * Late writes are not told apart here. They have higher positions than what counts around them, so the answer may be too
 * early, and never too late.
 */
async function lastBeginningAtOrBelow(
  access: StreamAccess,
  first: number,
  position: number,
): Promise<number> {
  // A log is compacted again and again: what is looked for is often near its beginning.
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

/** Undefined when what comes next has been compacted. */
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

/** A replica may be behind: only the leader of the stream knows its end. */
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

/** Its epoch is that of the batch, whose initial entry may have been compacted. */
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
