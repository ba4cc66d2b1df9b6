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

/** Only SET reads more than the scope. */
export interface ChangeJobPolicy extends JobPolicyDefinition {
  readonly intent: Exclude<CommandIntentOf<'JOB_POLICY'>, 'CONFIGURE'>;
  readonly tenantId: string;
}

/** A policy holds work back, as a suspension does. Workers have UPDATE_PROCESS_INSTANCE, and must not lift their own limits. */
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
