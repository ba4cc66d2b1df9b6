/** The open job streams, as the engine sees them: it asks for one when a job becomes available (spec 13 §5). */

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
}

export const NO_JOB_STREAMS: JobStreamRegistry = { streamFor: () => undefined };
