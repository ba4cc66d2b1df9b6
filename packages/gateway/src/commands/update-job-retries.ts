/** Gives a job new retries, usually before its incident is resolved. */
import { perResource, VALUE_TYPES } from '@grevy/protocol';
import type { Leased, Referenced, UnaryCommand } from '../command.js';
import type { GivenKey } from '../given-key.js';

export interface UpdateJobRetries extends Referenced, Leased {
  readonly jobKey: GivenKey;
  readonly retries: number;
}

export const updateJobRetries: UnaryCommand<UpdateJobRetries> = {
  permission: perResource('PROCESS_DEFINITION.UPDATE_PROCESS_INSTANCE'),
  execute: ({ jobKey, retries, leaseToken = '', operationReference }, caller, { commands }) =>
    commands.sendByKey(
      {
        valueType: 'JOB',
        intent: 'UPDATE_RETRIES',
        operationReference,
        valueFor: () => VALUE_TYPES.JOB.value.create({ retries, leaseToken }),
        // Invalid retries are reported even if the job is unknown, because the engine also checks the retries first.
        unknownKeyRejection: retries < 1 ? 'INVALID_ARGUMENT' : 'NOT_FOUND',
        unknownKey: (key) =>
          retries < 1
            ? `Expected to update retries for job with key '${key}' with a positive amount of retries, but the amount given was '${retries}'`
            : `Expected to update retries for job with key '${key}', but no such job was found`,
      },
      jobKey,
      caller,
    ),
};
