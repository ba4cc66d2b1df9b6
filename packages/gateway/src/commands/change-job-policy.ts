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
  upgradeNotFinishedMessage,
} from '@grevy/protocol';
import { authorize } from '../authorize.js';
import type { UnaryCommand } from '../command.js';
import { invalidArgument, UpgradeNotFinishedError } from '../errors.js';

/**
 * A request to change a job policy. Only SET uses the whole definition; the other intents use only the fields that identify the
 * policy.
 */
export interface ChangeJobPolicy extends JobPolicyDefinition {
  readonly intent: Exclude<CommandIntentOf<'JOB_POLICY'>, 'CONFIGURE'>;
  readonly tenantId: string;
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
    const value = jobPolicyValue(request, tenantId);
    const command = { valueType: 'JOB_POLICY', intent: request.intent, key: NO_KEY, value } as const;
    try {
      return (await commands.sendTo(JOB_POLICY_PARTITION_ID, command, caller)).value;
    } catch (error) {
      if (error instanceof UpgradeNotFinishedError)
        throw new UpgradeNotFinishedError(upgradeNotFinishedMessage('A job policy'));
      throw error;
    }
  },
};
