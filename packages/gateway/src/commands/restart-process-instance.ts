/** Sends the planned restart of an ended process instance as one creation, or has the engine check it (spec 30 §7.6). */
import type { RestartSource } from '@grevy/api';
import {
  type Key,
  keyToText,
  NO_KEY,
  perResource,
  type RestartInstruction,
  restartInstruction,
  VALUE_TYPES,
} from '@grevy/protocol';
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
  /** Whether every broker knows the fields that 1.7 has added. */
  readonly isUpgraded: boolean;
}

export interface Restarted {
  /** NO_KEY after a dry run that would start an instance. With a conflict, this is the instance that stands in the way. */
  readonly processInstanceKey: Key;
  readonly isRepeated: boolean;
  readonly conflict: RestartInstruction['conflict'];
}

/** The caller has checked that the sender may read the source. */
export const restartProcessInstance: UnaryCommand<RestartProcessInstance, Restarted> = {
  permission: perResource('PROCESS_DEFINITION.CREATE_PROCESS_INSTANCE'),
  execute: async (
    { sourceKey, processDefinitionKey, tenantId, source, plan, isDryRun, isUpgraded },
    caller,
    { commands },
  ) => {
    const { startedBy, businessId, tags, repeatedValues, from } = source;
    const notice = plan.differences
      .flatMap(({ kind, message }) =>
        kind === 'LISTENER_RAN' || kind === 'COMPENSATION_LOST' ? message : [],
      )
      .join(' ');
    const value = VALUE_TYPES.PROCESS_INSTANCE_CREATION.value.create({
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
        ...(isUpgraded && { notice, reportsConflict: true }),
      }),
      // These are stored, and the same for every caller. The hash of a client's key has no space, so it cannot take this one.
      idempotencyHash: `restart ${keyToText(sourceKey)}`,
      requestHash: from,
    });
    const intent = isDryRun ? 'CHECK' : 'CREATE';
    const command = { valueType: 'PROCESS_INSTANCE_CREATION', intent, key: NO_KEY, value } as const;
    const response = await commands.create('PROCESS_INSTANCE_CREATION', command, caller);
    const { processInstanceKey, restart } = response.value;
    // A repetition writes no event, so its response has the key of the instance instead of an event's key.
    const isRepeated = response.key !== NO_KEY && response.key === processInstanceKey;
    return { processInstanceKey, isRepeated, conflict: restart.conflict };
  },
};
