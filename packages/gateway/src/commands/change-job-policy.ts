/** Sets, pauses, resumes or deletes a job policy (spec 38 §1). */
import {
  type CommandIntentOf,
  JOB_POLICY_PARTITION_ID,
  type JobPolicyDefinition,
  jobPolicyValue,
  type JobPolicyValue,
  jobPolicyViolation,
  NO_KEY,
  perResource,
} from '@grevy/protocol';
import { authorize } from '../authorize.js';
import type { UnaryCommand } from '../command.js';
import { invalidArgument } from '../errors.js';

/**
 * A request to change a job policy. Only SET uses the whole definition; the other intents use only the fields that identify the
 * policy.
 */
export interface ChangeJobPolicy extends JobPolicyDefinition {
  readonly intent: Exclude<CommandIntentOf<'JOB_POLICY'>, 'CONFIGURE'>;
  readonly tenantId: string;
  /** The policy as the caller has read it. The change is rejected if its limits differ by now, or its pause if that is given. */
  readonly expected?: Omit<JobPolicyDefinition, 'jobType' | 'processDefinitionId' | 'elementId'> | undefined;
}

/**
 * A job policy delays work, so it needs the same permission as a suspension. UPDATE_PROCESS_INSTANCE would let workers lift their
 * own limits.
 */
const PERMISSION = 'PROCESS_DEFINITION.SUSPEND_PROCESS_INSTANCE';

export const changeJobPolicy: UnaryCommand<ChangeJobPolicy, JobPolicyValue> = {
  permission: perResource(PERMISSION),
  execute: async (request, caller, { commands, tenants }) => {
    authorize(caller.access, PERMISSION, request.processDefinitionId);
    const tenantId = tenants.ofRequest('ChangeJobPolicy', request.tenantId, caller.access);
    const violation = jobPolicyViolation(request);
    if (violation !== undefined) throw invalidArgument(violation);
    const value = { ...jobPolicyValue(request, tenantId), expected: expectedOf(request, tenantId) };
    const command = { valueType: 'JOB_POLICY', intent: request.intent, key: NO_KEY, value } as const;
    return (await commands.sendTo(JOB_POLICY_PARTITION_ID, command, caller)).value;
  },
};

function expectedOf(
  { jobType, processDefinitionId, elementId, expected }: ChangeJobPolicy,
  tenantId: string,
): string {
  if (expected === undefined) return '';
  const read = jobPolicyValue({ ...expected, jobType, processDefinitionId, elementId }, tenantId);
  // JSON leaves out the undefined fields, which the caller has not read.
  return JSON.stringify({ ...read, paused: expected.paused, keepsPause: undefined, limitKey: undefined });
}
