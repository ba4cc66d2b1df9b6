/** Extends or shortens the timeout of an activated job. */
import { perResource, VALUE_TYPES } from '@grevy/protocol';
import type { Leased, Referenced, UnaryCommand } from '../command.js';
import { saturatedDurationMs } from '../durations.js';
import type { GivenKey } from '../given-key.js';

export interface UpdateJobTimeout extends Referenced, Leased {
  readonly jobKey: GivenKey;
  readonly timeoutMs: number;
}

export const updateJobTimeout: UnaryCommand<UpdateJobTimeout> = {
  permission: perResource('PROCESS_DEFINITION.UPDATE_PROCESS_INSTANCE'),
  execute: ({ jobKey, timeoutMs, leaseToken = '', operationReference }, caller, { commands }) =>
    commands.sendByKey(
      {
        valueType: 'JOB',
        intent: 'UPDATE_TIMEOUT',
        operationReference,
        valueFor: () => VALUE_TYPES.JOB.value.create({ timeout: saturatedDurationMs(timeoutMs), leaseToken }),
        unknownKey: (key) => `Expected to update job deadline with key '${key}', but no such job was found`,
      },
      jobKey,
      caller,
    ),
};
