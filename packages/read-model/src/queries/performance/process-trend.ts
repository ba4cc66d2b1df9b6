/** Throughput, durations and incidents of a process, over time and by version. It reads counters only. */
import type { Access } from '@grevy/protocol';
import type { HourlyCountRow } from '../../entities/process-instances/row.js';
import { added, combined } from '../../merging/combined-rows.js';
import { READ_INSTANCES } from '../../search/permissions.js';
import type { Database } from '../../storage/sqlite.js';
import { Measure } from '../../storage/states.js';
import { hasNoValues, type QueryDefinition } from '../query-definition.js';
import { addTo, sumOfHistograms, type Histogram } from './histogram.js';
import { hourlyCountsOf, selectedVersions, type Period, type VersionSelection } from './selection.js';

export interface ProcessTrendQuery extends VersionSelection, Period {
  readonly intervalHours: number;
}

export interface InstanceTotals {
  readonly started: number;
  /** The number of started instances that have had an incident at any time. */
  readonly hadIncident: number;
  readonly completed: number;
  readonly canceled: number;
  /** The durations of the completed instances whose start is known. */
  readonly durations: Histogram;
}

/** The totals of a process's instances over time. Intervals and versions in which nothing happened are left out. */
export interface ProcessTrend {
  readonly total: InstanceTotals;
  /** The totals of each interval, the oldest first. */
  readonly intervals: readonly (InstanceTotals & Period)[];
  /** The totals of each version, the newest first. */
  readonly versions: readonly (InstanceTotals & { readonly version: number })[];
}

export const PROCESS_TREND: QueryDefinition<ProcessTrendQuery, ProcessTrend> = {
  permission: READ_INSTANCES,
  run: processTrend,
  merge: async (query, shards) => {
    const trends = await shards.askAll(query);
    const intervals = trends.map((trend) => trend.intervals);
    const versions = trends.map((trend) => trend.versions);
    return sorted({
      total: trends.map(({ total }) => total).reduce(sumOfTotals, noTotals()),
      intervals: combined(intervals, ({ fromHour }) => String(fromHour), sumOfTotals),
      versions: combined(versions, ({ version }) => String(version), sumOfTotals),
    });
  },
  mask: hasNoValues,
};

function processTrend(database: Database, query: ProcessTrendQuery, access: Access): ProcessTrend {
  const { fromHour, toHour, intervalHours } = query;
  const byFirstHour = new Map<number, Tally>();
  const versions = selectedVersions(database, query, access).flatMap((version) => {
    const counts = hourlyCountsOf(database, [version], query);
    const ofVersion = noTotals();
    for (const count of counts) {
      const firstHour = count.hour - ((count.hour - fromHour) % intervalHours);
      const ofInterval = byFirstHour.getOrInsertComputed(firstHour, noTotals);
      tally(ofInterval, count);
      tally(ofVersion, count);
    }
    return counts.length === 0 ? [] : [{ ...ofVersion, version: version.version }];
  });
  const intervals = [...byFirstHour].map(([firstHour, totals]) => ({
    ...totals,
    fromHour: firstHour,
    toHour: Math.min(firstHour + intervalHours, toHour),
  }));
  return sorted({ total: versions.reduce<InstanceTotals>(sumOfTotals, noTotals()), intervals, versions });
}

interface Tally extends Record<Exclude<keyof InstanceTotals, 'durations'>, number> {
  readonly durations: number[];
}

function noTotals(): Tally {
  return { started: 0, hadIncident: 0, completed: 0, canceled: 0, durations: [] };
}

function tally(totals: Tally, { measure, n }: HourlyCountRow): void {
  if (measure === Measure.STARTED) totals.started += n;
  else if (measure === Measure.HAD_INCIDENT) totals.hadIncident += n;
  else if (measure === Measure.CANCELED) totals.canceled += n;
  else totals.completed += n;
  if (measure >= 0) addTo(totals.durations, measure, n);
}

function sumOfTotals<Totals extends InstanceTotals>(one: Totals, other: Totals): Totals {
  return {
    ...added<Totals>('started', 'hadIncident', 'completed', 'canceled')(one, other),
    durations: sumOfHistograms(one.durations, other.durations),
  };
}

function sorted({ total, intervals, versions }: ProcessTrend): ProcessTrend {
  return {
    total,
    intervals: [...intervals].sort((one, other) => one.fromHour - other.fromHour),
    versions: [...versions].sort((one, other) => other.version - one.version),
  };
}
