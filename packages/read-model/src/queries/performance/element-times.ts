/** For a heat map: how long instances have stayed at each element, and how long those that still wait there have waited. */
import { type Access, BPMN_ELEMENT_TYPES } from '@grevy/protocol';
import type { ElementRow } from '../../entities/process-definitions/row.js';
import { MAX_SAMPLED_ROWS } from '../../limits.js';
import { combined } from '../../merging/combined-rows.js';
import { READ_INSTANCES } from '../../search/permissions.js';
import { HOUR_MS } from '../../storage/column-values.js';
import { durationBucket } from '../../storage/duration-buckets.js';
import type { Database } from '../../storage/sqlite.js';
import { ACTIVE, Measure, WITH_INCIDENT } from '../../storage/states.js';
import { hasNoValues, type QueryDefinition } from '../query-definition.js';
import { addTo, type Histogram, sumOfHistograms } from './histogram.js';
import { BOUND_NUMBER, IS_IN_SHARE, sampleOf } from './sample.js';
import {
  hourlyCountsOf,
  numbersIn,
  type Period,
  selectedVersions,
  type Version,
  type VersionSelection,
} from './selection.js';

export interface ElementTimesQuery extends VersionSelection {
  /** The period in which the process instances have started. Undefined for all instances. */
  readonly period: Period | undefined;
  /** The time up to which waiting times are measured. */
  readonly nowMs: number;
}

/** The duration histograms of one element. Counts from a sample are scaled up to all instances. */
export interface ElementHistograms {
  readonly elementId: string;
  readonly finished: Histogram;
  readonly waiting: Histogram;
}

export interface ElementTimes {
  readonly isSampled: boolean;
  readonly elements: readonly ElementHistograms[];
}

export const ELEMENT_TIMES: QueryDefinition<ElementTimesQuery, ElementTimes> = {
  permission: READ_INSTANCES,
  run: elementTimes,
  merge: async (query, shards) => {
    const all = await shards.askAll(query);
    return {
      isSampled: all.some(({ isSampled }) => isSampled),
      elements: byElementId(all.flatMap(({ elements }) => elements)),
    };
  },
  mask: hasNoValues,
};

/**
 * The element type of a multi-instance body. Bodies are left out of the times, because their inner instances are already counted.
 */
const BODY = BPMN_ELEMENT_TYPES.indexOf('MULTI_INSTANCE_BODY');

function elementTimes(database: Database, query: ElementTimesQuery, access: Access): ElementTimes {
  const versions = selectedVersions(database, query, access);
  const { isSampled, elements } =
    query.period === undefined
      ? ofAllInstances(database, versions, query.nowMs)
      : ofPeriod(database, versions, query.period, query.nowMs);
  return { isSampled, elements: byElementId(elements) };
}

interface CountersOfElement {
  readonly id: number;
  readonly elementId: string;
  readonly buckets: string | null;
  readonly counts: string | null;
  readonly waiting: number;
}

const COUNTERS_OF_ELEMENTS = `
  SELECT id, elementId, group_concat(bucket) AS buckets, group_concat(c.n) AS counts,
    (SELECT total(n) FROM elementCounts WHERE element = e.id AND state IN (${ACTIVE}, ${WITH_INCIDENT})) AS waiting
  FROM elements e LEFT JOIN durationCounts c ON c.element = e.id AND c.n > 0
  WHERE definition = ? GROUP BY elementId HAVING waiting > 0 OR counts IS NOT NULL`;

const STARTS_OF_WAITING = `
  SELECT group_concat(startedMs) AS starts FROM elementInstances INDEXED BY runningElementInstancesByElement
  WHERE state = 0 AND element = ? AND ${IS_IN_SHARE} AND type <> ${BODY} AND startedMs > 0`;

/**
 * Reads the time that all instances have spent at each element. For finished element instances it comes from precomputed
 * histograms. For waiting ones it keeps growing, so it is computed from their start times.
 */
function ofAllInstances(database: Database, versions: readonly Version[], nowMs: number): ElementTimes {
  const selectCounters = database.prepare<CountersOfElement>(COUNTERS_OF_ELEMENTS);
  const selectStarts = database.prepare<{ starts: string | null }>(STARTS_OF_WAITING);
  const rows = versions.flatMap(({ key }) => selectCounters.all(key));
  const rowsPerElement = MAX_SAMPLED_ROWS / rows.filter(({ waiting }) => waiting > 0).length;
  const elements = rows.map((row) => {
    const finished: number[] = [];
    const counts = numbersIn(row.counts);
    numbersIn(row.buckets).forEach((bucket, index) => addTo(finished, bucket, counts[index] ?? 0));
    const waiting: number[] = [];
    const count = row.waiting;
    if (count > 0) {
      const share = Math.min(1, rowsPerElement / count);
      const starts = numbersIn(selectStarts.get(row.id, share)?.starts);
      for (const startedMs of starts)
        addTo(waiting, durationBucket(nowMs - startedMs), count / starts.length);
    }
    return { elementId: row.elementId, finished, waiting };
  });
  return { isSampled: rows.some(({ waiting }) => waiting > rowsPerElement), elements };
}

const STARTED_IN_HOUR = `
  SELECT group_concat(key) AS keys FROM (
    SELECT key FROM processInstances INDEXED BY instancesByDefinitionAndStart
    WHERE definition = ? AND startedMs >= ? ORDER BY startedMs LIMIT ${BOUND_NUMBER} OFFSET ${BOUND_NUMBER})`;

const ELEMENTS_OF_INSTANCE = `
  SELECT group_concat(element) AS elements, group_concat(coalesce(endedMs, ?) - startedMs) AS durations,
    group_concat(endedMs IS NULL) AS waits
  FROM (
    SELECT element, startedMs, endedMs FROM elementInstances INDEXED BY elementInstancesByScope
    WHERE instance = ? AND type <> ${BODY} AND startedMs > 0 LIMIT ${MAX_SAMPLED_ROWS})`;

function ofPeriod(
  database: Database,
  versions: readonly Version[],
  period: Period,
  nowMs: number,
): ElementTimes {
  const selectStarted = database.prepare<{ keys: string | null }>(STARTED_IN_HOUR);
  // For each hour, sort the instances by start time and sample from the middle. The first instances of an hour were often started
  // by a timer on the hour, and would dominate the sample.
  const { total, instances } = sampleOf(
    hourlyCountsOf(database, versions, period, `measure = ${Measure.STARTED}`),
    ({ definition, hour, n }, size) =>
      selectStarted.get(definition, hour * HOUR_MS, size, Math.floor((n - size) / 2))?.keys,
  );
  const selectElements =
    database.prepare<Record<'elements' | 'durations' | 'waits', string | null>>(ELEMENTS_OF_INSTANCE);
  const byElement = new Map<number, Record<'finished' | 'waiting', number[]>>();
  let sampled = 0;
  let rows = 0;
  for (const { key } of instances) {
    const row = selectElements.get(nowMs, key);
    const [durations, waits] = [numbersIn(row?.durations), numbersIn(row?.waits)];
    numbersIn(row?.elements).forEach((element, index) => {
      const histograms = byElement.getOrInsertComputed(element, () => ({ finished: [], waiting: [] }));
      addTo(
        histograms[waits[index] === 1 ? 'waiting' : 'finished'],
        durationBucket(durations[index] ?? 0),
        1,
      );
    });
    sampled += 1;
    rows += durations.length;
    if (rows >= MAX_SAMPLED_ROWS) break;
  }
  const selectId = database.prepare<Pick<ElementRow, 'elementId'>>(
    'SELECT elementId FROM elements WHERE id = ?',
  );
  const weighted = (histogram: Histogram) => histogram.map((count) => (count * total) / sampled);
  return {
    isSampled: sampled < total || rows >= MAX_SAMPLED_ROWS,
    elements: [...byElement].map(([element, { finished, waiting }]) => ({
      elementId: String(selectId.get(element)?.elementId),
      finished: weighted(finished),
      waiting: weighted(waiting),
    })),
  };
}

function byElementId(elements: readonly ElementHistograms[]): readonly ElementHistograms[] {
  return combined(
    [elements],
    ({ elementId }) => elementId,
    (one, other) => ({
      elementId: one.elementId,
      finished: sumOfHistograms(one.finished, other.finished),
      waiting: sumOfHistograms(one.waiting, other.waiting),
    }),
  );
}
