/**
 * Restarts an ended process instance by sending its restart plan as one creation command, or checks the plan in a dry run (spec
 * 30 §7.6).
 */
import type { RestartSource } from '@grevy/api';
import {
  type Key,
  keyToText,
  NO_KEY,
  perResource,
  type RestartInstruction,
  restartInstruction,
} from '@grevy/protocol';
import type { UnaryCommand } from '../command.js';
import type { RestartPlan } from '../restart/plan-restart.js';
import { newCommand } from '../routing/record-command.js';

export type { RestartPlan };

export interface RestartProcessInstance {
  readonly sourceKey: Key;
  readonly processDefinitionKey: Key;
  readonly tenantId: string;
  readonly source: RestartSource;
  readonly plan: RestartPlan;
  readonly isDryRun: boolean;
}

export interface Restarted {
  /** The key of the new instance, or of the conflicting instance if there is a conflict. NO_KEY after a successful dry run. */
  readonly processInstanceKey: Key;
  readonly isRepeated: boolean;
  readonly conflict: RestartInstruction['conflict'];
}

/**
 * Restarts a process instance. It does not check that the sender may read the source instance, so the calling code must do that.
 */
export const restartProcessInstance: UnaryCommand<RestartProcessInstance, Restarted> = {
  permission: perResource('PROCESS_DEFINITION.CREATE_PROCESS_INSTANCE'),
  execute: async (
    { sourceKey, processDefinitionKey, tenantId, source, plan, isDryRun },
    caller,
    { commands },
  ) => {
    const { startedBy, businessId, tags, repeatedValues, from } = source;
    const notice = plan.differences
      .flatMap(({ kind, message }) =>
        kind === 'LISTENER_RAN' || kind === 'COMPENSATION_LOST' ? message : [],
      )
      .join(' ');
    const intent = isDryRun ? 'CHECK' : 'CREATE';
    const command = newCommand('PROCESS_INSTANCE_CREATION', intent, {
      processDefinitionKey,
      tenantId,
      businessId,
      tags,
      variables: plan.variables,
      restart: restartInstruction.create({
        ...plan.start,
        sourceKey,
        startedBy,
        repeatedValues,
        correlationKey: source.messageLock?.correlationKey ?? '',
        notice,
        reportsConflict: true,
      }),
      // This idempotency hash depends only on the original instance, so that it is restarted at most once, whoever asks. The hash
      // of a client's idempotency key never contains a space, so the two cannot collide.
      idempotencyHash: `restart ${keyToText(sourceKey)}`,
      requestHash: from,
    });
    const response = await commands.create('PROCESS_INSTANCE_CREATION', command, caller);
    const { processInstanceKey, restart } = response.value;
    // The response to a new restart has the key of its log event. A repeated request writes no event, and the engine responds
    // with the existing instance's key instead.
    const isRepeated = response.key !== NO_KEY && response.key === processInstanceKey;
    return { processInstanceKey, isRepeated, conflict: restart.conflict };
  },
};
