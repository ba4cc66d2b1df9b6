/** Sends the planned restart of an ended process instance as one creation, or has the engine check it (spec 30 §7.6). */
import type { RestartSource } from '@grevy/api';
import { type Key, keyToText, NO_KEY, perResource, VALUE_TYPES } from '@grevy/protocol';
import type { UnaryCommand } from '../command.js';
import type { RestartPlan } from '../restart/plan-restart.js';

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
  /** NO_KEY after a dry run that would start an instance. */
  readonly processInstanceKey: Key;
  readonly isRepeated: boolean;
}

/** The caller has checked that the sender may read the source. */
export const restartProcessInstance: UnaryCommand<RestartProcessInstance, Restarted> = {
  permission: perResource('PROCESS_DEFINITION.CREATE_PROCESS_INSTANCE'),
  execute: async (
    { sourceKey, processDefinitionKey, tenantId, source, plan, isDryRun },
    caller,
    { commands },
  ) => {
    const { startedBy, businessId, tags, repeatedValues, from } = source;
    const value = VALUE_TYPES.PROCESS_INSTANCE_CREATION.value.create({
      processDefinitionKey,
      tenantId,
      businessId,
      tags,
      variables: plan.variables,
      restart: { ...plan.start, sourceKey, startedBy, repeatedValues },
      // These are stored, and the same for every caller. The hash of a client's key has no space, so it cannot take this one.
      idempotencyHash: `restart ${keyToText(sourceKey)}`,
      requestHash: from,
    });
    const intent = isDryRun ? 'CHECK' : 'CREATE';
    const command = { valueType: 'PROCESS_INSTANCE_CREATION', intent, key: NO_KEY, value } as const;
    const response = await commands.create('PROCESS_INSTANCE_CREATION', command, caller);
    const { processInstanceKey } = response.value;
    // A repetition writes no event, so its response has the key of the instance instead of an event's key.
    return { processInstanceKey, isRepeated: response.key !== NO_KEY && response.key === processInstanceKey };
  },
};
