/**
 * Finds the paths that completed process instances have taken. A path is a set of sequence flows, so it does not depend on the
 * order of parallel branches or on the number of loop iterations.
 */
import { type Access, type Key, keyToText } from '@grevy/protocol';
import { MAX_SAMPLED_ROWS } from '../../limits.js';
import { combined, compareTexts } from '../../merging/combined-rows.js';
import { READ_INSTANCES } from '../../search/permissions.js';
import { durationBucket, shortestOf } from '../../storage/duration-buckets.js';
import type { Database } from '../../storage/sqlite.js';
import { hasNoValues, type QueryDefinition } from '../query-definition.js';
import { addTo, sumOfHistograms, type Histogram } from './histogram.js';
import { BOUND_NUMBER, sampleOf } from './sample.js';
import {
  COMPLETED_IN_HOUR,
  HAS_DURATION,
  hourlyCountsOf,
  selectedVersions,
  type Period,
  type VersionSelection,
} from './selection.js';

export type ProcessPathsQuery = VersionSelection & Period;

export interface PathDurations {
  /** The flows in the order in which the example instance first took them. */
  readonly sequenceFlowIds: readonly string[];
  /** An instance that took the path, and its definition. */
  readonly processInstanceKey: string;
  readonly processDefinitionKey: string;
  /** The durations of the instances that took the path. If only a sample was read, its counts are scaled up to all instances. */
  readonly durations: Histogram;
}

export interface ProcessPaths {
  readonly instances: number;
  /** The number of instances that were read. */
  readonly sampledInstances: number;
  readonly paths: readonly PathDurations[];
}

export const PROCESS_PATHS: QueryDefinition<ProcessPathsQuery, ProcessPaths> = {
  permission: READ_INSTANCES,
  run: processPaths,
  merge: async (query, shards) => {
    const all = await shards.askAll(query);
    return {
      instances: all.reduce((sum, { instances }) => sum + instances, 0),
      sampledInstances: all.reduce((sum, { sampledInstances }) => sum + sampledInstances, 0),
      paths: combined(
        all.map(({ paths }) => paths),
        ({ sequenceFlowIds }) => identityOf(sequenceFlowIds),
        (one, other) => ({ ...one, durations: sumOfHistograms(one.durations, other.durations) }),
      ),
    };
  },
  mask: hasNoValues,
};

const FLOWS_OF_INSTANCE = `
  SELECT endedMs - startedMs AS durationMs, (
    SELECT json_group_array(elementId) FROM (
      SELECT elementId FROM takenFlows f CROSS JOIN elements e ON e.id = f.element
      WHERE f.instance = ?1 AND f.taken > 0 ORDER BY f.since)) AS flows
  FROM processInstances WHERE key = ?1`;

function processPaths(database: Database, query: ProcessPathsQuery, access: Access): ProcessPaths {
  const counts = hourlyCountsOf(database, selectedVersions(database, query, access), query, HAS_DURATION);
  const select = database.prepare<{ keys: string | null }>(
    `SELECT group_concat(key) AS keys FROM (SELECT key FROM ${COMPLETED_IN_HOUR} ORDER BY endedMs - startedMs LIMIT ${BOUND_NUMBER})`,
  );
  const { total, instances } = sampleOf(
    counts,
    ({ definition, hour, measure }, size) => select.get(definition, hour, shortestOf(measure), size)?.keys,
  );
  const selectFlows = database.prepare<{ durationMs: number; flows: string }>(FLOWS_OF_INSTANCE);
  const paths = new Map<string, PathDurations & { readonly durations: number[] }>();
  let sampledInstances = 0;
  let rows = 0;
  for (const { key, definition } of instances) {
    const row = selectFlows.get(key);
    if (row === undefined) continue;
    // Duplicates are removed, because a migrated instance may have taken the same flow in several versions.
    const sequenceFlowIds = [...new Set(JSON.parse(row.flows) as readonly string[])];
    const identity = identityOf(sequenceFlowIds);
    const path = paths.getOrInsertComputed(identity, () => ({
      sequenceFlowIds,
      processInstanceKey: keyToText(key as Key),
      processDefinitionKey: keyToText(definition as Key),
      durations: [],
    }));
    addTo(path.durations, durationBucket(row.durationMs), 1);
    sampledInstances += 1;
    rows += sequenceFlowIds.length;
    if (rows >= MAX_SAMPLED_ROWS) break;
  }
  const weighted = (path: PathDurations) => ({
    ...path,
    durations: path.durations.map((count) => (count * total) / sampledInstances),
  });
  return { instances: total, sampledInstances, paths: [...paths.values()].map(weighted) };
}

function identityOf(sequenceFlowIds: readonly string[]): string {
  return [...sequenceFlowIds].sort(compareTexts).join(' ');
}
