/** The checks that every job command runs first, with the rejection messages of spec 13 §3. */
import { isKeptJobResult, type JobValue, keyToText, type Key } from '@grevy/protocol';
import type { Processing } from '../../kernel/processing.js';
import { notFound, type Rejection } from '../../kernel/rejection.js';
import type { Job, JobState } from '../../state/job.js';

export interface KeyedJob extends Pick<Job, 'state' | 'value'> {
  readonly key: Key;
}

/**
 * The job states in which a worker may report an outcome. The job need not be activated. SUSPENDED is included because a job may
 * still be in that state shortly after its instance was resumed.
 */
export const REPORTABLE_STATES: readonly JobState[] = ['ACTIVATABLE', 'ACTIVATED', 'SUSPENDED'];

/**
 * Returns the job if it exists and belongs to one of the sender's tenants, and a rejection otherwise.
 * @param verb the verb for the rejection `Expected to <verb> job with key …`
 * @param verbForForeignTenant the verb if the job belongs to another tenant, because Zeebe 8.3 then uses a different one for some
 * commands
 */
export function findJob(
  processing: Processing,
  key: Key,
  verb: string,
  verbForForeignTenant = verb,
): KeyedJob | Rejection {
  const job = processing.state.jobs.get(key);
  if (job === undefined) return noSuchJob(key, verb);
  return processing.isAuthorizedFor(job.value.tenantId)
    ? { key, state: job.state, value: job.value }
    : noSuchJob(key, verbForForeignTenant);
}

export function noSuchJob(key: Key, verb: string): Rejection {
  return notFound(`Expected to ${verb} job with key '${keyToText(key)}', but no such job was found`);
}

/** Returns whether the job is in one of the states, and rejects the command if not. */
export function checkState(
  processing: Processing,
  job: KeyedJob,
  verb: string,
  allowedStates: readonly JobState[],
): boolean {
  if (allowedStates.includes(job.state)) return true;
  const explanation = isKeptJobResult(job.state)
    ? '. An earlier result has been accepted, and takes effect when the instance is resumed'
    : '';
  processing.rejectAndRespond(
    'INVALID_STATE',
    `Expected to ${verb} job with key '${keyToText(job.key)}', but it is in state '${job.state}'${explanation}`,
  );
  return false;
}

/**
 * Returns whether a gateway's command about a job that it could not deliver is meant for the job's current activation, and rejects
 * the command if not. Such a command may come late, and must not take the job from the worker that has activated it since.
 */
export function checkActivation(
  processing: Processing,
  job: KeyedJob,
  verb: string,
  command: JobValue,
): boolean {
  if (job.value.deadline === command.deadline && job.value.leaseToken === command.leaseToken) return true;
  processing.rejectAndRespond(
    'INVALID_STATE',
    `Expected to ${verb} job with key '${keyToText(job.key)}', but it has been activated again since`,
  );
  return false;
}
