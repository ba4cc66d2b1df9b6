/**
 * The requests and responses for erasing finished cases, and for previewing an erasure. A case is a root process instance with
 * its called instances.
 */
import { withCompleteValues } from '../schema/complete-values.js';
import { listOf, object } from '../schema/composites.js';
import type { Result } from '../schema/result.js';
import { choice, flag, int64, integer, key } from '../schema/scalars.js';
import { nullable, optional } from '../schema/schema.js';
import { targets } from '../schema/filter.js';
import { processInstanceResource } from '../resources/process-instances.js';

const options = { includeWaitingMessages: optional(flag), operationReference: optional(int64) };

export const caseErasureRequest = object(options);
export const erasureRequest = withCompleteValues(
  object({ filter: targets(processInstanceResource.filter), maxCases: optional(integer), ...options }),
  'filter',
  'maxCases',
);

const skippedInstance = object({
  processInstanceKey: key,
  rootProcessInstanceKey: key,
  reason: choice('RUNNING', 'CALLED', 'FORBIDDEN'),
});
export type SkippedInstance = Result<typeof skippedInstance>;

const preview = {
  /** One process instance key for each erased case. A case is a root process instance with its called instances. */
  processInstanceKeys: listOf(key),
  erased: object({ cases: integer, calledInstances: integer, messages: integer, documents: integer }),
  kept: object({ sharedMessages: integer, waitingMessages: integer, documents: integer }),
  /**
   * The cases (root instances with their called instances) that match the filter but cannot be erased. There is one entry per
   * case.
   */
  skipped: listOf(skippedInstance),
  /**
   * The instances that are restarts of an erased instance, or from which an erased instance was restarted. They have copies of
   * the same variables, but are not erased.
   */
  linked: listOf(object({ processInstanceKey: key, isRunning: flag })),
};

export const erasurePreview = object(preview);
export type ErasurePreview = Result<typeof erasurePreview>;

export const erasureResult = object({
  ...preview,
  /** The key of the batch operation that performs the erasure, or null if there is nothing to erase. */
  batchOperationKey: nullable(key),
  /**
   * Whether everything that `erased` counts is confirmed to be deleted. If not, the server continues the erasure in the
   * background.
   */
  isComplete: flag,
});
export type ErasureResult = Result<typeof erasureResult>;
