/** One ActivateJobs request while it is open. */
import type { Key, PushedJob, Sender } from '@grevy/protocol';
import type { Peer } from '../caller.js';
import type { GrpcError } from '../grpc/status.js';

export interface JobRestriction {
  readonly processIds: readonly string[];
  /** With the permissions that the partitions compare. */
  readonly sender: Sender | undefined;
}

/** What the client wants. */
export interface PollRequest {
  readonly jobType: string;
  readonly worker: string;
  readonly callerName?: string | undefined;
  /** Tells apart the workers that have the same name. */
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
  /** Only of a caller who may not get the jobs of all processes. */
  readonly restriction?: JobRestriction | undefined;
  /** How long to wait for jobs if there are none, in ms; 0 for not at all, and infinite for a stream. */
  readonly waitMs: number;
}

export function isOfStream({ waitMs }: PollRequest): boolean {
  return waitMs === Infinity;
}

/** A round and a probe look a scope up several times, and its list of processes may be long. */
const scopeIds = new WeakMap<PollRequest, string>();

/** Equal for the requests that can get the same jobs. */
export function scopeIdOf(request: PollRequest): string {
  const known = scopeIds.get(request);
  if (known !== undefined) return known;
  const { jobType, tenantIds, restriction, withLease } = request;
  const id = JSON.stringify([jobType, tenantIds, restriction?.processIds, withLease === true]);
  scopeIds.set(request, id);
  return id;
}

/** Equal for the polls and streams of one worker, and of workers that a gateway cannot tell apart. */
export function workerIdOf(request: PollRequest): string {
  return JSON.stringify([request.worker, request.callerName, request.peer?.address]) + scopeIdOf(request);
}

export interface PolledJob extends PushedJob {
  /** Undefined if the process instance has none, if the poll has not asked for it, or during a rolling upgrade. */
  readonly businessId?: string;
  /** Undefined if the poll has not asked for business ids, or during a rolling upgrade. */
  readonly rootProcessInstanceKey?: Key;
}

/** The client's end of the request. */
export interface PollClient {
  /** Whether the client has gone away. */
  readonly gone: boolean;
  /** Throws if the response cannot be sent. */
  send(jobs: readonly PolledJob[]): void;
  complete(): void;
  fail(error: GrpcError): void;
}

export interface Poll {
  readonly request: PollRequest;
  readonly client: PollClient;
}
