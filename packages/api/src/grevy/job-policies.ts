/** Job policies in requests and responses (spec 38 §1). A policy from a response is a valid request. */
import type { JobPolicyValue } from '@grevy/protocol';
import { object } from '../schema/composites.js';
import type { Result } from '../schema/result.js';
import { decimal, flag, integer, text } from '../schema/scalars.js';
import { nullable, optional } from '../schema/schema.js';

// The fields that identify a job policy. A misspelled field is rejected even if it is empty, because ignoring it would widen or
// lift the policy.
export const jobPolicyScope = object(
  {
    tenantId: optional(text, ''),
    jobType: text,
    processDefinitionId: optional(text),
    elementId: optional(text),
  },
  'refused',
);

const rate = object({ activations: integer, periodMs: decimal });

const SETTINGS = {
  backoff: optional(
    object({ initialDelayMs: decimal, factor: optional(decimal), maxDelayMs: optional(decimal) }),
  ),
  maxTimeouts: optional(integer),
  /** Whether the policy pauses its jobs. If the field is omitted, a paused policy stays paused. */
  paused: optional(flag),
  maxActive: optional(integer),
  rate: optional(rate),
};

/**
 * The request that deletes a policy. `expected` has the settings as the caller has read them, and the request is rejected if they
 * have changed since. A limit that it omits must not be set, and an omitted `paused` is not compared.
 */
export const jobPolicyDeletionRequest = object(
  { ...jobPolicyScope.fields, expected: optional(object(SETTINGS, 'refused')) },
  'refused',
);

export const jobPolicyRequest = object({ ...jobPolicyDeletionRequest.fields, ...SETTINGS }, 'refused');

export const jobPolicy = object({
  tenantId: text,
  jobType: text,
  processDefinitionId: nullable(text),
  elementId: nullable(text),
  backoff: nullable(object({ initialDelayMs: decimal, factor: decimal, maxDelayMs: decimal })),
  maxTimeouts: nullable(integer),
  maxActive: nullable(integer),
  rate: nullable(rate),
  paused: flag,
});

export type JobPolicy = Result<typeof jobPolicy>;

export function jobPolicyResult(
  value: Omit<JobPolicyValue, 'keepsPause' | 'limitKey' | 'expected'>,
): JobPolicy {
  const { initialBackoffMs: initialDelayMs, maxBackoffMs: maxDelayMs, rateActivations: activations } = value;
  return {
    tenantId: value.tenantId,
    jobType: value.jobType,
    processDefinitionId: value.bpmnProcessId || null,
    elementId: value.elementId || null,
    backoff:
      initialDelayMs === 0 ? null : { initialDelayMs, factor: value.backoffFactorPercent / 100, maxDelayMs },
    maxTimeouts: value.maxTimeouts || null,
    paused: value.paused,
    maxActive: value.maxActive || null,
    rate: activations === 0 ? null : { activations, periodMs: value.ratePeriodMs },
  };
}
