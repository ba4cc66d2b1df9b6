/** Lease handling for the commands with which a worker reports on a job: complete, fail and throw error (spec 36 §4). */
import type { InputOf } from '@grevy/protocol';
import type { Leased } from '../command.js';
import { UpgradeNotFinishedError } from '../errors.js';

export interface JobReport extends Leased {
  /** Whether the job's lease is ignored, because an operator without the lease token reports in the worker's place. */
  readonly ignoresLease?: boolean | undefined;
}

export type LeaseFields = Pick<InputOf<'JOB'>, 'leaseToken' | 'ignoresLease'>;

/**
 * Sends a worker's report on a job, with its lease fields. If a rolling upgrade does not allow `ignoresLease` yet, the report is
 * sent again without it. That has the same effect, because no job can have a lease before the upgrade is finished.
 */
export function sendReport<Result>(
  { leaseToken = '', ignoresLease = false }: JobReport,
  send: (lease: LeaseFields) => Promise<Result>,
): Promise<Result> {
  const sent = send({ leaseToken, ignoresLease });
  if (!ignoresLease) return sent;
  return sent.catch((error: unknown) => {
    if (error instanceof UpgradeNotFinishedError) return send({ leaseToken });
    throw error;
  });
}
