/** Lease tokens: they keep a worker whose job has timed out from reporting after another worker has taken it (spec 36 §4, ADR 225). */
import { keyToText, type JobValue, type Key } from '@grevy/protocol';
import type { Processing } from '../../kernel/processing.js';
import { randomHex } from '../random-hex.js';

const RANDOM_WORDS = 3;

/**
 * Creates a lease token. The activation's log position makes it unique in its partition, whatever the random numbers are.
 * @param index the job's index within its activation
 */
export function newLeaseToken(processing: Processing, index: number): string {
  return `${randomHex(processing, RANDOM_WORDS)}-${processing.batch.nextPosition.toString(16)}-${index.toString(16)}`;
}

interface KeyedValue {
  readonly key: Key;
  readonly value: JobValue;
}

/**
 * Returns whether a command that reports a job's outcome carries the current lease token, and rejects the command if not.
 * @param verb the verb in the rejection `Expected to <verb> job with key …`
 */
export function checkLease(
  processing: Processing,
  job: KeyedValue,
  verb: string,
  command: JobValue,
): boolean {
  const current = job.value.leaseToken;
  if (current === '' || current === command.leaseToken || command.ignoresLease) return true;
  const reason =
    command.leaseToken === ''
      ? 'it is leased, and the request has no lease token. Send the jobLeaseToken of its activation'
      : 'the lease token is not the current one. The job has been activated again since';
  processing.rejectAndRespond(
    'INVALID_STATE',
    `Expected to ${verb} job with key '${keyToText(job.key)}', but ${reason}`,
  );
  return false;
}

/** Checks the lease token like `checkLease`, but accepts a command without a token. Job updates use this. */
export function checkLeaseIfSent(
  processing: Processing,
  job: KeyedValue,
  verb: string,
  command: JobValue,
): boolean {
  return command.leaseToken === '' || checkLease(processing, job, verb, command);
}
