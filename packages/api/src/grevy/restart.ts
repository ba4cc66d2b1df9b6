/**
 * The schemas for restarting an ended process instance, for previewing a restart, and for the links between the old and the new
 * instance.
 */
import { listOf, object } from '../schema/composites.js';
import type { Result } from '../schema/result.js';
import { choice, flag, key, text } from '../schema/scalars.js';
import { nullable, optional } from '../schema/schema.js';

export const restartPoint = choice('BEGINNING', 'CANCELLATION');
export type RestartPoint = Result<typeof restartPoint>;

export const restartRequest = object({
  /**
   * The point from which the instance restarts, by default `CANCELLATION`. A completed instance can only restart from the
   * `BEGINNING`.
   */
  from: optional(restartPoint),
  /** The steps that may run again from their start if they were partly done. */
  rerunElementIds: optional(listOf(text)),
  /** Restarts the instance even if some of its completed activities can then no longer be compensated. */
  acceptLostCompensation: optional(flag),
});

const note = { elementId: nullable(text), message: text };

const difference = object({
  kind: choice(
    'LISTENER_RAN',
    'BUSINESS_ID_REUSED',
    'STEPS_REPEATED',
    'VARIABLES_RESET',
    'STEP_RERUN',
    'STEP_NOT_RERUN',
    'JOB_ACTIVATED',
    'TIMER',
    'EVENTS_MISSED',
    'USER_TASK',
    'INCIDENT',
    'EVALUATED_AGAIN',
    'COMPENSATION_LOST',
    'MIGRATED',
    'SUSPENDED',
    'OLD_CORRELATION_KEY',
    'OLD_INSTANCE_KEY',
    'NEWER_VERSION',
  ),
  ...note,
});
export type RestartDifference = Result<typeof difference>;

const refusal = object({
  kind: choice(
    'RUNNING',
    'CALLED_INSTANCE',
    'NOT_CANCELED',
    'ALREADY_RESTARTED',
    'INCOMPLETE_HISTORY',
    'VERSION_DELETED',
    'MISSING_DOCUMENT',
    'PARTLY_DONE',
    'IN_TRANSITION',
    'COMPENSATING',
    'COMPENSATION_LOST',
    'START_INSTRUCTIONS',
    'BUSINESS_ID_TAKEN',
    'CORRELATION_KEY_TAKEN',
    'TOO_LARGE',
    'REJECTED',
  ),
  ...note,
});
export type RestartRefusal = Result<typeof refusal>;

const plan = {
  sourceProcessInstanceKey: key,
  from: restartPoint,
  /** The elements at which the new instance continues, including the joins at which tokens wait. */
  elementIds: listOf(text),
  differences: listOf(difference),
};

export const restartPreview = object({
  ...plan,
  /** The reasons why the restart would be rejected. The list is empty if the request would succeed. */
  refusals: listOf(refusal),
  /** The instance that an earlier request has started. */
  restartedAs: nullable(key),
});
export type RestartPreview = Result<typeof restartPreview>;

export const restartResult = object({
  ...plan,
  processInstanceKey: key,
  /** Whether an earlier request has already restarted the instance, so that this request changed nothing. */
  isRepeated: flag,
});
export type RestartResult = Result<typeof restartResult>;

export const restartLinks = object({ restartedFrom: nullable(key), restartedAs: nullable(key) });
export type RestartLinks = Result<typeof restartLinks>;
