/** Lease handling for the commands with which a worker reports on a job: complete, fail and throw error (spec 36 §4). */
import type { InputOf } from '@grevy/protocol';
import type { Leased } from '../command.js';

export interface JobReport extends Leased {
  /** Whether the job's lease is ignored, because an operator without the lease token reports in the worker's place. */
  readonly ignoresLease?: boolean | undefined;
}

type LeaseFields = Pick<InputOf<'JOB'>, 'leaseToken' | 'ignoresLease'>;

export function leaseFieldsOf({ leaseToken = '', ignoresLease = false }: JobReport): LeaseFields {
  return { leaseToken, ignoresLease };
}
