/** Terminates a root process instance. */
import { perResource, VALUE_TYPES } from '@grevy/protocol';
import type { Referenced, UnaryCommand } from '../command.js';
import type { GivenKey } from '../given-key.js';

export interface CancelProcessInstance extends Referenced {
  readonly processInstanceKey: GivenKey;
  readonly skipListeners?: boolean | undefined;
}

export const cancelProcessInstance: UnaryCommand<CancelProcessInstance> = {
  permission: perResource('PROCESS_DEFINITION.CANCEL_PROCESS_INSTANCE'),
  execute: ({ processInstanceKey, skipListeners = false, operationReference }, caller, { commands }) =>
    commands.sendByKey(
      {
        valueType: 'PROCESS_INSTANCE',
        intent: 'CANCEL',
        operationReference,
        // The command's value omits `processInstanceKey`. The engine's ban check reads that field, so omitting it lets a banned
        // instance be canceled too (spec 10 §1.5.4).
        valueFor: () => VALUE_TYPES.PROCESS_INSTANCE.value.create({ skipsListeners: skipListeners }),
        unknownKey: (key) =>
          `Expected to cancel a process instance with key '${key}', but no such process was found`,
      },
      processInstanceKey,
      caller,
    ),
};
