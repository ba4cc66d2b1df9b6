/** Gives a running root process instance its business id (spec 36 §6). */
import { perResource, VALUE_TYPES } from '@grevy/protocol';
import type { UnaryCommand } from '../command.js';
import type { GivenKey } from '../given-key.js';

export interface AssignBusinessId {
  readonly processInstanceKey: GivenKey;
  readonly businessId: string;
}

export const assignBusinessId: UnaryCommand<AssignBusinessId> = {
  permission: perResource('PROCESS_DEFINITION.UPDATE_PROCESS_INSTANCE'),
  execute: ({ processInstanceKey, businessId }, caller, { commands }) =>
    commands.sendByKey(
      {
        valueType: 'PROCESS_INSTANCE_BUSINESS_ID',
        intent: 'ASSIGN',
        valueFor: () => VALUE_TYPES.PROCESS_INSTANCE_BUSINESS_ID.value.create({ businessId }),
        unknownKey: (key) =>
          `Expected to assign a business id to process instance '${key}', but no such process instance was found`,
      },
      processInstanceKey,
      caller,
    ),
};
