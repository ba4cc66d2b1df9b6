/**
 * Finds the completed instances that took longest, and the running instances that are oldest. It also reports the elements in
 * which they spent their time.
 */
import type { SlowestInstances, SlowInstance } from '@grevy/api';
import { type Access, BPMN_ELEMENT_TYPES, type Key, keyToText } from '@grevy/protocol';
import type { ElementRow } from '../../entities/process-definitions/row.js';
import type { ProcessInstanceRow } from '../../entities/process-instances/row.js';
import { MAX_ELEMENTS_OF_SLOW_INSTANCE, SLOWEST_ELEMENTS, SLOWEST_INSTANCES } from '../../limits.js';
import { compareTexts } from '../../merging/combined-rows.js';
import { dateText } from '../../search/field.js';
import { READ_INSTANCES } from '../../search/permissions.js';
import { shortestOf } from '../../storage/duration-buckets.js';
import type { Database } from '../../storage/sqlite.js';
import { hasNoValues, type QueryDefinition } from '../query-definition.js';
import {
  COMPLETED_IN_HOUR,
  HAS_DURATION,
  hourlyCountsOf,
  type Period,
  selectedVersions,
  type Version,
  type VersionSelection,
} from './selection.js';

export interface SlowestInstancesQuery extends VersionSelection, Period {
  /** The time up to which the durations of running instances are measured. */
  readonly nowMs: number;
}

export const SLOWEST_INSTANCES_OF_PROCESS: QueryDefinition<SlowestInstancesQuery, SlowestInstances> = {
  permission: READ_INSTANCES,
  run: slowestInstances,
  merge: async (query, shards) => {
    const all = await shards.askAll(query);
    const slowestOfAll = (list: keyof SlowestInstances) =>
      all
        .flatMap((each) => each[list])
        .sort(
          (one, other) =>
            other.durationMs - one.durationMs ||
            compareTexts(one.processInstanceKey, other.processInstanceKey),
        )
        .slice(0, SLOWEST_INSTANCES);
    return { completed: slowestOfAll('completed'), running: slowestOfAll('running') };
  },
  mask: hasNoValues,
};

interface Candidate {
  readonly key: number;
  readonly durationMs: number;
}

function slowestInstances(
  database: Database,
  query: SlowestInstancesQuery,
  access: Access,
): SlowestInstances {
  const versions = selectedVersions(database, query, access);
  const described = (candidate: Candidate) => slowInstance(database, candidate, query.nowMs);
  return {
    completed: slowestCompleted(database, versions, query).flatMap(described),
    running: longestRunning(database, versions, query.nowMs).flatMap(described),
  };
}

/**
 * Finds the slowest completed instances. The counters show which hours have the longest durations, so only those hours are read.
 */
function slowestCompleted(
  database: Database,
  versions: readonly Version[],
  period: Period,
): readonly Candidate[] {
  const counts = hourlyCountsOf(database, versions, period, HAS_DURATION);
  // Keep only the last count of each definition and hour. Counts are sorted by duration bucket, so the last one tells the longest
  // duration of that hour.
  const hours = counts
    .filter(({ definition, hour }, index) => {
      const next = counts[index + 1];
      return next?.hour !== hour || next.definition !== definition;
    })
    .sort((one, other) => other.measure - one.measure);
  const select = database.prepare<Candidate>(
    `SELECT key, endedMs - startedMs AS durationMs FROM ${COMPLETED_IN_HOUR}
     ORDER BY endedMs - startedMs DESC LIMIT ${SLOWEST_INSTANCES}`,
  );
  let slowest: readonly Candidate[] = [];
  for (const { definition, hour, measure } of hours) {
    const neededMs = (slowest[SLOWEST_INSTANCES - 1]?.durationMs ?? shortestOf(0)) + 1;
    if (shortestOf(measure + 1) <= neededMs) break;
    slowest = withCandidates(slowest, select.all(definition, hour, neededMs));
  }
  return slowest;
}

function longestRunning(
  database: Database,
  versions: readonly Version[],
  nowMs: number,
): readonly Candidate[] {
  const select = database.prepare<Candidate>(
    `SELECT key, ? - startedMs AS durationMs FROM processInstances INDEXED BY runningInstancesByDefinition
     WHERE state = 0 AND definition = ? AND startedMs > 0 ORDER BY startedMs LIMIT ${SLOWEST_INSTANCES}`,
  );
  return withCandidates(
    [],
    versions.flatMap(({ key }) => select.all(nowMs, key)),
  );
}

function withCandidates(
  slowest: readonly Candidate[],
  candidates: readonly Candidate[],
): readonly Candidate[] {
  return [...slowest, ...candidates]
    .sort((one, other) => other.durationMs - one.durationMs || one.key - other.key)
    .slice(0, SLOWEST_INSTANCES);
}

/** The element types that are scopes. They are left out, because their time is the time of the elements inside them. */
const SCOPES = BPMN_ELEMENT_TYPES.flatMap((type, index) =>
  /SUB_PROCESS|MULTI_INSTANCE_BODY/.test(type) ? [index] : [],
);

/**
 * Selects the time spent in each element. If its instances ran in parallel, the time is limited to the span from the first start
 * to the last end.
 */
const TIME_BY_ELEMENT = `
  SELECT elementId, max(name) AS name, count(*) AS n,
    min(sum(endedMs - startedMs), max(endedMs) - min(startedMs)) AS durationMs
  FROM (
    SELECT element, startedMs, coalesce(endedMs, ?) AS endedMs FROM elementInstances INDEXED BY elementInstancesByScope
    WHERE instance = ? AND type NOT IN (${SCOPES.join(', ')}) LIMIT ${MAX_ELEMENTS_OF_SLOW_INSTANCE + 1}
  ) CROSS JOIN elements ON id = element WHERE startedMs > 0 GROUP BY elementId ORDER BY durationMs DESC, elementId`;

function slowInstance(database: Database, { key, durationMs }: Candidate, nowMs: number): SlowInstance[] {
  const row = database
    .prepare<{ version: number } & Pick<ProcessInstanceRow, 'businessId' | 'startedMs'>>(
      'SELECT version, businessId, startedMs FROM processInstances i JOIN definitions d ON d.key = definition WHERE i.key = ?',
    )
    .get(key);
  if (row === undefined) return [];
  const elements = database
    .prepare<Pick<ElementRow, 'elementId' | 'name'> & { n: number; durationMs: number }>(TIME_BY_ELEMENT)
    .all(nowMs, key);
  const instance = {
    processInstanceKey: keyToText(key as Key),
    version: row.version,
    businessId: row.businessId,
    startDate: dateText(row.startedMs),
    durationMs: Math.max(0, durationMs),
    elements: elements
      .filter((element) => element.durationMs > 0)
      .slice(0, SLOWEST_ELEMENTS)
      .map(({ elementId, name, durationMs }) => ({ elementId, name, durationMs })),
    hasUnreadElements: elements.reduce((sum, { n }) => sum + n, 0) > MAX_ELEMENTS_OF_SLOW_INSTANCE,
  };
  return [instance];
}
