/** The open job streams, as the engine sees them: it asks for one when a job becomes available (spec 13 §5). */

export interface OpenJobStream {
  readonly streamId: number;
  readonly worker: string;
  readonly timeoutMs: number;
  readonly fetchVariables: readonly string[];
  readonly withLease?: boolean | undefined;
  readonly fetchesBusinessIds?: boolean | undefined;
  readonly gatewayId?: number | undefined;
}

export interface JobStreamRegistry {
  /** Returns a stream of this type that may see jobs of this tenant and process. If there is none, workers have to poll. */
  streamFor(jobType: string, tenantId: string, processId: string): OpenJobStream | undefined;
}

export const NO_JOB_STREAMS: JobStreamRegistry = { streamFor: () => undefined };
