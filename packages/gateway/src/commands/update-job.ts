/** Changes the retries, the timeout and the priority of a job, all or nothing (spec 30 §11, spec 36 §3). */
import { type BatchOperationCreationValue, perResource, repairingAccess, VALUE_TYPES } from '@grevy/protocol';
import { type Caller, withAccess } from '../caller.js';
import type { Leased, Referenced, UnaryCommand } from '../command.js';
import { saturatedDurationMs } from '../durations.js';
import { invalidArgument } from '../errors.js';
import type { GivenKey } from '../given-key.js';

/** The job attributes to change. An undefined attribute keeps its value. */
export interface JobChangeset {
  readonly retries?: number | undefined;
  readonly timeoutMs?: number | undefined;
  readonly priority?: number | undefined;
}

export interface UpdateJob extends JobChangeset, Referenced, Leased {
  readonly jobKey: GivenKey;
  /** The priority as the caller has read it. The update is rejected if it has changed since. */
  readonly expected?: { readonly priority: number } | undefined;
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
    const { jobKey, leaseToken = '', operationReference } = request;
    const changes = jobChangesOf(request);
    const expected = request.expected === undefined ? '' : JSON.stringify(request.expected);
    return await services.commands.sendByKey(
      {
        valueType: 'JOB',
        intent: 'UPDATE',
        operationReference,
        valueFor: () => VALUE_TYPES.JOB.value.create({ ...changes, leaseToken, expected }),
        unknownKey: (key) => `Expected to update job with key '${key}', but no such job was found`,
      },
      jobKey,
      // An update that changes only the retries counts as a repair, which callers with the support role may make too. Other
      // updates do not count, because they can do harm: a shorter timeout could make the job run twice.
      changes.changedAttributes.every((name) => name === 'retries') ? repairing(caller) : caller,
    );
  },
};

function repairing(caller: Caller): Caller {
  return withAccess(caller, repairingAccess(caller.access));
}
