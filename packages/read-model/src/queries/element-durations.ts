/** For a heat map: how often each element of a definition has ended, and how long it took. */
import type { ElementDurations } from '@grevy/api';
import type { Access } from '@grevy/protocol';
import { durationOf } from '../storage/duration-buckets.js';
import { type AboutDefinition, hasNoValues, type QueryDefinition } from './query-definition.js';
import { isDefinitionVisible, keyOf } from './result-rows.js';
import type { Database } from '../storage/sqlite.js';
import { READ_INSTANCES } from '../search/permissions.js';

/** The number of instances of an element whose duration is in one bucket. The counts of several partitions can be added. */
export interface DurationCounts {
  readonly elementId: string;
  /** The number of the duration's histogram bucket, which `durationOf` converts to milliseconds. */
  readonly bucket: number;
  readonly n: number;
}

export const ELEMENT_DURATION_COUNTS: QueryDefinition<AboutDefinition, readonly DurationCounts[]> = {
  permission: READ_INSTANCES,
  run: elementDurationCounts,
  merge: async (query, shards) => (await shards.askAll(query)).flat(),
  mask: hasNoValues,
};

export const ELEMENT_DURATIONS: QueryDefinition<AboutDefinition, readonly ElementDurations[]> = {
  permission: READ_INSTANCES,
  run: elementDurations,
  merge: async (query, shards) =>
    durationsOf((await shards.of(ELEMENT_DURATION_COUNTS).askAll(query)).flat()),
  mask: hasNoValues,
};

export function elementDurations(
  database: Database,
  query: AboutDefinition,
  access: Access,
): readonly ElementDurations[] {
  return durationsOf(elementDurationCounts(database, query, access));
}

export function elementDurationCounts(
  database: Database,
  { processDefinitionKey }: AboutDefinition,
  access: Access,
): readonly DurationCounts[] {
  if (!isDefinitionVisible(database, processDefinitionKey, access)) return [];
  return database
    .prepare<DurationCounts>(
      `SELECT elementId, bucket, n FROM elements e JOIN durationCounts c ON c.element = e.id
       WHERE definition = ? AND n > 0`,
    )
    .all(keyOf(processDefinitionKey))
    .map((row) => ({ ...row }));
}

export function durationsOf(all: readonly DurationCounts[]): readonly ElementDurations[] {
  const sorted = all.toSorted((one, other) => one.bucket - other.bucket);
  const byElement = Map.groupBy(sorted, ({ elementId }) => elementId);
  return [...byElement].map(([elementId, counts]) => {
    const count = counts.reduce((sum, { n }) => sum + n, 0);
    const quantile = (share: number) => {
      let below = 0;
      const found = counts.find(({ n }) => (below += n) >= share * count);
      return durationOf(found?.bucket ?? 0);
    };
    return { elementId, count, p50Ms: quantile(0.5), p95Ms: quantile(0.95) };
  });
}
