/** The schemas of the statistics that are shown on a process definition's diagram. */
import { listOf, object } from '../schema/composites.js';
import type { Result } from '../schema/result.js';
import { int64, text } from '../schema/scalars.js';

export const finishedInstances = object({
  processDefinitionId: text,
  tenantId: text,
  finished: int64,
  /** The number of finished instances in each hour, oldest hour first. */
  byHour: listOf(int64),
});

export type FinishedInstances = Result<typeof finishedInstances>;

export const elementDurations = object({
  elementId: text,
  count: int64,
  /** The median duration in milliseconds. Both percentiles are accurate to within 20 %. */
  p50Ms: int64,
  p95Ms: int64,
});

export type ElementDurations = Result<typeof elementDurations>;

export const takenFlow = object({
  sequenceFlowId: text,
  taken: int64,
});

export type TakenFlow = Result<typeof takenFlow>;
