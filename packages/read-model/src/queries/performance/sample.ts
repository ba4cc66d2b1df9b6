/** Chooses a sample of instances when reading all of them would take too long. */
import type { HourlyCountRow } from '../../entities/process-instances/row.js';
import { MAX_SAMPLED_INSTANCES } from '../../limits.js';
import { numbersIn } from './selection.js';

export interface Sample {
  readonly total: number;
  /**
   * The sampled instances, or all instances if there are few. They are shuffled, so the first n of them are a random sample too.
   */
  readonly instances: readonly { readonly key: number; readonly definition: number }[];
}

/**
 * Draws a sample of process instances, in which each hour is represented in proportion to its number of instances. The same data
 * always gives the same sample.
 * @param select returns `size` instance keys of one hourly count, as a comma-separated string
 */
export function sampleOf(
  counts: readonly HourlyCountRow[],
  select: (count: HourlyCountRow, size: number) => string | null | undefined,
): Sample {
  const total = counts.reduce((sum, { n }) => sum + n, 0);
  const wanted = Math.min(total, MAX_SAMPLED_INSTANCES);
  const instances: { key: number; definition: number }[] = [];
  const shareOf = (count: number) => Math.round((count * wanted) / total);
  let passed = 0;
  for (const count of counts) {
    const size = shareOf(passed + count.n) - shareOf(passed);
    passed += count.n;
    if (size === 0) continue;
    for (const key of numbersIn(select(count, size))) {
      instances.push({ key, definition: count.definition });
    }
  }
  return { total, instances: instances.sort((one, other) => hashOf(one.key) - hashOf(other.key)) };
}

/**
 * The constants of a multiplicative hash. The range is a prime and the factor is its golden section, so that evenly spaced keys
 * spread evenly.
 */
const HASH_RANGE = 1_048_573;
const HASH_FACTOR = 648_054;

function hashOf(key: number): number {
  return ((key % HASH_RANGE) * HASH_FACTOR) % HASH_RANGE;
}

/** An SQL condition that holds for a share of all keys. Its parameter is that share, from 0 to 1. */
export const IS_IN_SHARE = `key % ${HASH_RANGE} * ${HASH_FACTOR} % ${HASH_RANGE} < CAST(? * ${HASH_RANGE} AS INTEGER)`;

/** A parameter for LIMIT or OFFSET. The cast keeps SQLite from compiling the statement again for each value. */
export const BOUND_NUMBER = 'CAST(? AS INTEGER)';
