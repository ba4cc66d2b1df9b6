/** How a process performs. Means and percentiles are milliseconds, to within a tenth, and null where nothing was measured. */
import { listOf, object } from '../schema/composites.js';
import type { Result } from '../schema/result.js';
import { date, flag, int64, integer, key, text } from '../schema/scalars.js';
import { nullable } from '../schema/schema.js';

const FIGURES = {
  started: int64,
  /** The number of started instances that have had an incident at any time, including incidents in their called instances. */
  hadIncident: int64,
  completed: int64,
  canceled: int64,
  /** The median duration of the completed instances. */
  p50Ms: nullable(int64),
  p95Ms: nullable(int64),
  p99Ms: nullable(int64),
};

const performanceFigures = object(FIGURES);

export type PerformanceFigures = Result<typeof performanceFigures>;

/** The performance figures of a process. Intervals and versions without activity are left out. */
export const processPerformance = object({
  total: performanceFigures,
  intervals: listOf(object({ from: date, to: date, ...FIGURES })),
  versions: listOf(object({ version: integer, ...FIGURES })),
});

export type ProcessPerformance = Result<typeof processPerformance>;

const commonPath = object({
  sequenceFlowIds: listOf(text),
  /** The elements in the order in which they were first reached, including those that a migration has left behind. */
  elements: listOf(object({ elementId: text, name: nullable(text), type: nullable(text) })),
  instances: int64,
  p50Ms: nullable(int64),
  /** An instance that took the path, and its definition. */
  processInstanceKey: key,
  processDefinitionKey: key,
});

export type CommonPath = Result<typeof commonPath>;

export const commonPaths = object({
  instances: int64,
  /** The number of instances that were sampled. If it is less than `instances`, the counts of the paths are estimates. */
  sampledInstances: int64,
  paths: listOf(commonPath),
});

export type CommonPaths = Result<typeof commonPaths>;

const slowInstance = object({
  processInstanceKey: key,
  version: integer,
  businessId: nullable(text),
  startDate: date,
  durationMs: int64,
  /** The elements in which the instance has spent the most time. */
  elements: listOf(object({ elementId: text, name: nullable(text), durationMs: int64 })),
  /** Whether the instance has so many element instances that only some were read. */
  hasUnreadElements: flag,
});

export type SlowInstance = Result<typeof slowInstance>;

export const slowestInstances = object({ completed: listOf(slowInstance), running: listOf(slowInstance) });

export type SlowestInstances = Result<typeof slowestInstances>;

export const busyInstance = object({
  processInstanceKey: key,
  processDefinitionId: text,
  tenantId: text,
  /**
   * The number of activated elements, including those of called instances. Only the newest elements of each partition are
   * counted.
   */
  activatedElements: int64,
});

export type BusyInstance = Result<typeof busyInstance>;

const elementTime = object({
  elementId: text,
  finished: int64,
  waiting: int64,
  /** The mean duration of the finished and the waiting element instances together. */
  meanMs: nullable(int64),
  p50Ms: nullable(int64),
  p95Ms: nullable(int64),
});

export type ElementTime = Result<typeof elementTime>;

export const heatMap = object({ isSampled: flag, elements: listOf(elementTime) });

export type HeatMap = Result<typeof heatMap>;
