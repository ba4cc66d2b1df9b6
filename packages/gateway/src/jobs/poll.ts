/** One ActivateJobs request while it is open. */
import type { Key, PushedJob, Sender } from '@grevy/protocol';
import { memoize } from '@grevy/protocol';
import type { Peer } from '../caller.js';
import type { GrpcError } from '../grpc/status.js';

export interface JobRestriction {
  readonly processIds: readonly string[];
  /** The caller as the sender of the activation command, including the permissions that the partitions check. */
  readonly sender: Sender | undefined;
}

/** The parameters of a job activation request. */
export interface PollRequest {
  readonly jobType: string;
  readonly worker: string;
  readonly callerName?: string | undefined;
  /** The client's address and connection, which distinguish workers that have the same name. */
  readonly peer?: Peer | undefined;
  /** How long the jobs are locked, in ms. */
  readonly timeoutMs: number;
  readonly maxJobs: number;
  readonly fetchVariables: readonly string[];
  /** Whether the jobs are to come with the business ids of their process instances. */
  readonly fetchesBusinessIds?: boolean | undefined;
  /** Whether each job gets a lease token. */
  readonly withLease?: boolean | undefined;
  readonly tenantIds: readonly string[];
  readonly authorizedTenants: readonly string[];
  /** The processes whose jobs the caller may activate. Undefined if the caller may activate jobs of all processes. */
  readonly restriction?: JobRestriction | undefined;
  /** How long to wait for jobs if there are none, in ms; 0 for not at all, and infinite for a stream. */
  readonly waitMs: number;
}

export function isOfStream({ waitMs }: PollRequest): boolean {
  return waitMs === Infinity;
}

/**
 * Returns a string that is equal for all poll requests that can get the same jobs. It combines the job type, tenants, permitted
 * processes and lease option. It is cached, because each round asks several times, and the list of processes may be long.
 */
export const scopeIdOf = memoize(({ jobType, tenantIds, restriction, withLease }: PollRequest) =>
  JSON.stringify([jobType, tenantIds, restriction?.processIds, withLease === true]),
);

/**
 * Returns an id that is equal for all polls and streams of one worker. Workers that the gateway cannot tell apart share an id.
 */
export function workerIdOf(request: PollRequest): string {
  return JSON.stringify([request.worker, request.callerName, request.peer?.address]) + scopeIdOf(request);
}

export interface PolledJob extends PushedJob {
  /** The business id of the job's process instance. Undefined if there is none, or if the poll did not ask for it. */
  readonly businessId?: string;
  /** The key of the root process instance. Undefined if the poll did not ask for business ids. */
  readonly rootProcessInstanceKey?: Key;
}

/** The client's end of the request. */
export interface PollClient {
  /** Whether the client has gone away. */
  readonly gone: boolean;
  /** Sends jobs to the client. Throws if the response cannot be sent. */
  send(jobs: readonly PolledJob[]): void;
  complete(): void;
  fail(error: GrpcError): void;
}

export interface Poll {
  readonly request: PollRequest;
  readonly client: PollClient;
}
