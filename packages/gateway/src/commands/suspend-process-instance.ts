/** Suspends or resumes a process instance (spec 36 §2). */
import { perResource, VALUE_TYPES } from '@grevy/protocol';
import type { Referenced, UnaryCommand } from '../command.js';
import type { GivenKey } from '../given-key.js';

export interface ChangeSuspension extends Referenced {
  readonly processInstanceKey: GivenKey;
  readonly includeCalledInstances?: boolean | undefined;
}

export const suspendProcessInstance = changeSuspension('SUSPEND');
export const resumeProcessInstance = changeSuspension('RESUME');

function changeSuspension(intent: 'SUSPEND' | 'RESUME'): UnaryCommand<ChangeSuspension> {
  return {
    permission: perResource('PROCESS_DEFINITION.SUSPEND_PROCESS_INSTANCE'),
    execute: (
      { processInstanceKey, includeCalledInstances = false, operationReference },
      caller,
      { commands },
    ) =>
      commands.sendByKey(
        {
          valueType: 'PROCESS_INSTANCE_SUSPENSION',
          intent,
          operationReference,
          // The command's value omits the process instance key. The engine's handler finds the instance by the command's key, and
          // checks by itself whether the instance is banned (spec 10 §1.5.4).
          valueFor: () =>
            VALUE_TYPES.PROCESS_INSTANCE_SUSPENSION.value.create({
              includesCalledInstances: includeCalledInstances,
            }),
          unknownKey: (key) =>
            `Expected to ${intent.toLowerCase()} a process instance with key '${key}', but no such process was found`,
        },
        processInstanceKey,
        caller,
      ),
  };
}
