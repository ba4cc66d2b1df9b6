/** JOB_POLICY (spec 38 §1): how the jobs of one type are retried and activated. The value type is Grevy's own. */
import { DEFAULT_TENANT_ID } from '../enums.js';
import { NO_KEY } from '../key.js';
import type { Infer } from '../schema/description.js';
import { command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';
import { expectedFields } from './expected-fields.js';

/**
 * The partition that makes all policy changes and grants all permits, so that the other partitions receive both in the same
 * order.
 */
export const JOB_POLICY_PARTITION_ID = 1;

/** The value of a JOB_POLICY record. A numeric field is 0 if the policy does not set it. */
export const jobPolicy = object((field) => ({
  tenantId: field.identifier(DEFAULT_TENANT_ID),
  jobType: field.identifier(),
  /** The process to which the policy applies; empty for all processes. */
  bpmnProcessId: field.identifier(''),
  /** The element to which the policy applies; empty for all elements. */
  elementId: field.identifier(''),
  initialBackoffMs: field.long(0),
  /** The factor by which the backoff grows with each failure, in percent. 200 doubles it. */
  backoffFactorPercent: field.int(0),
  maxBackoffMs: field.long(0),
  maxTimeouts: field.int(0),
  paused: field.boolean(false),
  maxActive: field.int(0),
  rateActivations: field.int(0),
  ratePeriodMs: field.long(0),
  /** In SET, whether the stored value of `paused` is kept. */
  keepsPause: field.boolean(false),
  /**
   * Identifies the policy's `maxActive` or rate limit. It is the key of the policy change that introduced the limit. Permits for
   * activating jobs carry this key to show which limit they count against.
   */
  limitKey: field.key(NO_KEY),
  expected: expectedFields(field),
}));
export type JobPolicyValue = Infer<typeof jobPolicy>;

/** The intents of JOB_POLICY. Every partition writes each event, with the whole policy and the key of the change. */
export const jobPolicyIntents = {
  SET: command(0),
  PAUSE: command(1),
  RESUME: command(2),
  DELETE: command(3),
  CREATED: event(4),
  UPDATED: event(5),
  DELETED: event(6),
  /**
   * Applies a job policy from the broker's configuration, on the first partition only. For a policy that was removed from the
   * configuration, the command is sent with no limits set.
   */
  CONFIGURE: command(7),
  CONFIGURED: event(8),
} as const;
