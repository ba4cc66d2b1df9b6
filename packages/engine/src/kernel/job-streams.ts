/** The open job streams, as the engine sees them: it asks for one when a job becomes available (spec 13 §5). */
import type { WorkerScope } from '../state/recent-polls.js';

export interface OpenJobStream {
  readonly streamId: number;
  readonly worker: string;
  readonly timeoutMs: number;
  readonly fetchVariables: readonly string[];
  readonly withLease?: boolean | undefined;
  readonly fetchesBusinessIds?: boolean | undefined;
}

export interface JobStreamRegistry {
  /**
   * A stream of this type that may see jobs of this tenant and process, or undefined: then workers have to poll.
   * @param isLeased whether the job has been leased, so that only a stream with leases may get it
   */
  streamFor(
    jobType: string,
    tenantId: string,
    processId: string,
    isLeased: boolean,
  ): OpenJobStream | undefined;
  /** All streams of this type and tenant, without using up a turn. Job queues push only to a registry that has this method. */
  streamsOf?(jobType: string, tenantId: string): readonly WorkerScope[];
  /** Calls the listener when a stream opens or closes, until the returned function is called. */
  onChange?(listener: () => void): () => void;
}

export const NO_JOB_STREAMS: JobStreamRegistry = { streamFor: () => undefined };
