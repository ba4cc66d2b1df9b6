/** What completing a job, failing it and throwing an error have in common: the lease (spec 36 §4). */
import type { InputOf } from '@grevy/protocol';
import type { Leased } from '../command.js';
import { UpgradeNotFinishedError } from '../errors.js';

export interface JobReport extends Leased {
  /** An operator reports in the worker's place, and has no token. */
  readonly ignoresLease?: boolean | undefined;
}

export type LeaseFields = Pick<InputOf<'JOB'>, 'leaseToken' | 'ignoresLease'>;

/** No job is leased before every broker is upgraded, so until then there is no lease to ignore. */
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
