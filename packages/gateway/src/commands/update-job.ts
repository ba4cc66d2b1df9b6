/** Changes the retries, the timeout and the priority of a job, all or nothing (spec 30 §11, spec 36 §3). */
import { type BatchOperationCreationValue, perResource, repairingAccess, VALUE_TYPES } from '@grevy/protocol';
import type { Caller } from '../caller.js';
import type { Leased, Referenced, UnaryCommand } from '../command.js';
import { saturatedDurationMs } from '../durations.js';
import { invalidArgument, UpgradeNotFinishedError } from '../errors.js';
import type { GivenKey } from '../given-key.js';
import { updateJobRetries } from './update-job-retries.js';
import { updateJobTimeout } from './update-job-timeout.js';

/** The job attributes to change. An undefined attribute keeps its value. */
export interface JobChangeset {
  readonly retries?: number | undefined;
  readonly timeoutMs?: number | undefined;
  readonly priority?: number | undefined;
}

export interface UpdateJob extends JobChangeset, Referenced, Leased {
  readonly jobKey: GivenKey;
}

/**
 * Converts a changeset into the fields of a job update.
 * @throws GrpcError (INVALID_ARGUMENT) if the changeset is empty
 */
export function jobChangesOf({
  retries,
  timeoutMs,
  priority,
}: JobChangeset): BatchOperationCreationValue['jobChanges'] {
  const changes = {
    ...(retries !== undefined && { retries }),
    ...(timeoutMs !== undefined && { timeout: saturatedDurationMs(timeoutMs) }),
    ...(priority !== undefined && { priority }),
  };
  const changedAttributes = Object.keys(changes);
  if (changedAttributes.length === 0)
    throw invalidArgument('At least one of [retries, timeout, priority] is required.');
  return { retries: -1, timeout: -1, priority: 0, ...changes, changedAttributes };
}

export const updateJob: UnaryCommand<UpdateJob> = {
  permission: perResource('PROCESS_DEFINITION.UPDATE_PROCESS_INSTANCE'),
  execute: async (request, caller, services) => {
    const { jobKey, retries, timeoutMs, leaseToken = '', operationReference } = request;
    const changes = jobChangesOf(request);
    try {
      return await services.commands.sendByKey(
        {
          valueType: 'JOB',
          intent: 'UPDATE',
          keyOfRecord: 'entity',
          operationReference,
          valueFor: () => VALUE_TYPES.JOB.value.create({ ...changes, leaseToken }),
          unknownKey: (key) => `Expected to update job with key '${key}', but no such job was found`,
        },
        jobKey,
        // An update that changes only the retries counts as a repair, which callers with the support role may make too. Other
        // updates do not count, because they can do harm: a shorter timeout could make the job run twice.
        changes.changedAttributes.every((name) => name === 'retries') ? repairing(caller) : caller,
      );
    } catch (error) {
      // Older brokers have one command per attribute. Fall back only for a single attribute, because two commands would not be
      // atomic.
      if (error instanceof UpgradeNotFinishedError && changes.changedAttributes.length === 1) {
        if (retries !== undefined) return updateJobRetries.execute({ ...request, retries }, caller, services);
        if (timeoutMs !== undefined)
          return updateJobTimeout.execute({ ...request, timeoutMs }, caller, services);
      }
      throw error;
    }
  },
};

function repairing(caller: Caller): Caller {
  return {
    access: repairingAccess(caller.access),
    get gone() {
      return caller.gone;
    },
    answered: (...at) => caller.answered?.(...at),
  };
}
