/**
 * Finds the job policies whose configuration has changed. The settings are compared with the settings that were applied last, not
 * with the policies in force, which an operator may have changed at run time. A restart or a failover thus does not undo such
 * changes (spec 38 §1).
 */
import {
  type InputOf,
  JOB_POLICY_PARTITION_ID,
  jobPolicyId,
  type JobPolicyValue,
  VALUE_TYPES,
} from '@grevy/protocol';
import type { EngineState } from '../state/engine-state.js';
import { emptyPolicy } from '../state/job-policies.js';

/**
 * The fields of a job policy, in groups. The fields of a group are always changed together, because the parts of a backoff or of
 * a rate limit are only valid together.
 */
const FIELDS: readonly (readonly (keyof JobPolicyValue)[])[] = [
  ['initialBackoffMs', 'backoffFactorPercent', 'maxBackoffMs'],
  ['maxTimeouts'],
  ['paused'],
  ['maxActive'],
  ['rateActivations', 'ratePeriodMs'],
];

/**
 * Returns the values of the CONFIGURE commands that bring the stored job policies in line with the settings. Removals come last,
 * so that jobs which move from one policy to another are never without a limit.
 */
export function editedPolicies(
  state: EngineState,
  settings: readonly InputOf<'JOB_POLICY'>[] = [],
): readonly JobPolicyValue[] {
  if (state.partitionId !== JOB_POLICY_PARTITION_ID) return [];
  const listed = settings.map((policy) => VALUE_TYPES.JOB_POLICY.value.create(policy));
  const ids = new Set(listed.map(jobPolicyId));
  const removed = [...state.jobPolicies.configured.entries()].flatMap(([id, policy]) =>
    ids.has(id) ? [] : [emptyPolicy(policy)],
  );
  return [...listed.filter((policy) => editedFields(state, policy) !== undefined), ...removed];
}

/**
 * Returns the fields of a configured policy that have changed since its settings were last applied, or undefined if there are
 * none.
 */
export function editedFields(
  { jobPolicies }: EngineState,
  policy: JobPolicyValue,
): Partial<JobPolicyValue> | undefined {
  const applied = jobPolicies.configured.get(jobPolicyId(policy)) ?? emptyPolicy(policy);
  const names = FIELDS.filter((parts) => parts.some((name) => policy[name] !== applied[name])).flat();
  return names.length === 0 ? undefined : Object.fromEntries(names.map((name) => [name, policy[name]]));
}
