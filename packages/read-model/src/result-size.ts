/** Limits results in bytes, because a limit on rows says little about their memory (ADR 273). */
import { type Access, ownerOf } from '@grevy/protocol';
import { bytesOfHeap, estimatedBytes, FairBudget } from '@grevy/runtime/memory';
import { HELD_RESULTS_HEAP_SHARE, MAX_RESULT_BYTES, RESULT_HEAP_SHARE } from './limits.js';
import { QueryError, QueryLimitError } from './query.js';

export const RESULT_LIMIT_BYTES = Math.min(MAX_RESULT_BYTES, bytesOfHeap(RESULT_HEAP_SHARE));

/**
 * The memory budget for query results that are being held. All read models in this thread share one budget, because they share
 * one heap.
 */
const heldResults = new FairBudget(bytesOfHeap(HELD_RESULTS_HEAP_SHARE));

/** Counts a part of a result, and returns the part. @throws {QueryError} if all parts together are too large */
export type CountPart = <Part>(part: Part) => Part;

export class ResultTooLargeError extends QueryError {}

export function resultTooLarge(): QueryError {
  const megabytes = Math.floor(RESULT_LIMIT_BYTES / 2 ** 20);
  return new ResultTooLargeError(
    `The query needs more than ${megabytes} MB of memory. Ask for a smaller page, or for truncated values.`,
  );
}

export function resultCounter(mayHold: (bytes: number) => boolean = () => true): CountPart {
  let totalBytes = 0;
  return (part) => {
    const bytes = estimatedBytes(part);
    totalBytes += bytes;
    if (totalBytes > RESULT_LIMIT_BYTES) throw resultTooLarge();
    if (!mayHold(bytes)) throw new QueryLimitError('RESOURCE_EXHAUSTED');
    return part;
  };
}

/**
 * Assembles a result from several queries. The partial results count against the caller's memory quota until all queries have
 * finished.
 */
export async function assembleResult<Result>(
  access: Access,
  assemble: (count: CountPart) => Promise<Result>,
): Promise<Result> {
  const { grow, release } = heldResults.reserve(ownerOf(access));
  try {
    return await assemble(resultCounter(grow));
  } finally {
    release();
  }
}
