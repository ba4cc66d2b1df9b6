/** The command that sets a job policy. */
import type { ElementId, JobType, ProcessId } from '@grevy/client';
import {
  DEFAULT_TENANT_ID,
  jobPolicyValue,
  jobPolicyViolation,
  type JobPolicyDefinition,
} from '@grevy/protocol';
import type { LogCommand } from './log-command.js';

export interface TestJobPolicy extends JobPolicyDefinition {
  readonly jobType: JobType;
  readonly processDefinitionId?: ProcessId | undefined;
  readonly elementId?: ElementId | undefined;
  readonly tenantId?: string | undefined;
}

/**
 * Builds the command that sets a job policy.
 * @throws RangeError for an invalid policy
 */
export function jobPolicyCommand(policy: TestJobPolicy): LogCommand<'JOB_POLICY'> {
  const violation = jobPolicyViolation(policy);
  if (violation !== undefined) throw new RangeError(violation);
  return {
    valueType: 'JOB_POLICY',
    intent: 'SET',
    value: jobPolicyValue(policy, policy.tenantId ?? DEFAULT_TENANT_ID),
  };
}
