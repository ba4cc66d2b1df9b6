/**
 * The requests by which a coordinator makes a broker list, retry or discard the records that an export target has refused. The
 * coordinator may be a standalone gateway.
 */
import type { RefusedClaim, RefusedLines } from '@grevy/broker';
import type { RefusedRecordsFile } from '@grevy/management';

export type FileId = Pick<RefusedRecordsFile, 'brokerId' | 'partitionId' | 'exporterId'>;

export interface FilePosition {
  readonly file: FileId;
  readonly claimId: number;
  readonly offset: number;
}

/** The leader's count of the refused records that nobody has retried or discarded. */
export type UnresolvedRecords = Omit<RefusedRecordsFile, 'path'>;

/** The argument and the result of each request about refused records. Both travel between brokers as JSON. */
export interface Steps {
  list: { given: object; result: readonly RefusedRecordsFile[] };
  /** Returns, for the partitions that the broker leads, how many refused records have been neither retried nor discarded. */
  count: { given: object; result: readonly UnresolvedRecords[] };
  /**
   * Makes the leader reset its count of unresolved records, which are the records that an export target has refused and that
   * nobody has retried or discarded.
   */
  forget: { given: { readonly file: FileId }; result: unknown };
  claim: { given: { readonly file: FileId }; result: RefusedClaim };
  read: { given: FilePosition; result: RefusedLines };
  /** Makes the leader retry the export of the refused records at the given position of their file. */
  export: { given: FilePosition; result: { readonly records: number; readonly offset: number } };
  release: { given: FilePosition; result: unknown };
  /** Stores the refused records of another broker, which no longer has a replica of the partition. */
  adopt: { given: { readonly file: FileId; readonly lines: readonly string[] }; result: unknown };
  discard: { given: { readonly file: FileId }; result: unknown };
}

export type RefusedRecordsStep = {
  [Name in keyof Steps]: { readonly name: Name } & Steps[Name]['given'];
}[keyof Steps];

/** Sends a request about refused records to a broker, which may be this one, and resolves to its result. */
export type SendStep = (brokerId: number, step: RefusedRecordsStep) => Promise<unknown>;

export function sendStep<Step extends RefusedRecordsStep>(
  send: SendStep,
  brokerId: number,
  step: Step,
): Promise<Steps[Step['name']]['result']> {
  // The result needs no check, because the broker's `carryOut` returns the result type of this step.
  return send(brokerId, step);
}
