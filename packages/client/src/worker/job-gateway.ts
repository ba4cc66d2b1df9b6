/** The part of the client's interface that a worker uses. */
import type { Runtime } from '@grevy/protocol';
import type { CallOptions } from '../gateway-channel.js';
import type { Tracing } from '../instrumentation.js';
import type { JsonMapper } from '../json-mapper.js';
import type { ElementId } from '../typed/names.js';
import type { AnyVariables } from '../typed/variables.js';
import type {
  ActivateJobsRequest,
  ActivateJobsResponse,
  ActivatedJob,
  FailJobRequest,
  JobResult,
  StreamActivatedJobsRequest,
  ThrowErrorRequest,
} from '@grevy/protocol/gateway-messages/client';
import type { JobReference } from './job-reference.js';

/** A job result in which the variables of the elements may be objects. */
export type JobResultInput = Omit<JobResult, 'activateElements'> & {
  readonly activateElements?: readonly {
    readonly elementId?: ElementId;
    readonly variables?: AnyVariables;
  }[];
};

export interface JobGateway {
  readonly jsonMapper: JsonMapper;
  readonly tracing: Tracing;
  /** Time, timers and randomness; the platform's by default. */
  readonly runtime?: Runtime;
  activateJobs(
    request: ActivateJobsRequest & { readonly requestTimeout?: number },
    options: CallOptions,
  ): AsyncIterable<ActivateJobsResponse>;
  streamActivatedJobs(request: StreamActivatedJobsRequest, options: CallOptions): AsyncIterable<ActivatedJob>;
  completeJob(
    request: JobReference & {
      readonly variables?: AnyVariables;
      readonly result?: JobResultInput;
      readonly businessId?: string;
    },
    options: CallOptions,
  ): Promise<unknown>;
  failJob(
    request: Omit<FailJobRequest, 'variables'> & { readonly variables?: AnyVariables },
    options: CallOptions,
  ): Promise<unknown>;
  throwError(
    request: Omit<ThrowErrorRequest, 'variables'> & { readonly variables?: AnyVariables },
    options: CallOptions,
  ): Promise<unknown>;
  updateJobTimeout(
    request: JobReference & { readonly timeout: number },
    options: CallOptions,
  ): Promise<unknown>;
}
