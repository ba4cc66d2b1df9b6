/** Translates the gRPC call ActivateJobs into its gateway command. */
import { activateJobs } from '../commands/activate-jobs.js';
import { durationMs } from '../grpc/int64.js';
import type { ActivateJobsResponse } from '../grpc/messages.js';
import type { GrpcError } from '../grpc/status.js';
import { activatedJob } from '../jobs/activated-job.js';
import type { PollClient, PolledJob } from '../jobs/poll.js';
import type { Responses, ServerStreamingRpc } from './server-streaming-rpc.js';
import { tenantSelectionOf } from './tenant-selection.js';

export const activateJobsRpc: ServerStreamingRpc<'ActivateJobs'> = {
  name: 'ActivateJobs',
  permission: activateJobs.permission,
  handle: (request, responses, caller, services) => {
    const activation = {
      jobType: request.type,
      worker: request.worker,
      peer: responses.peer,
      timeoutMs: durationMs(request.timeout),
      maxJobs: request.maxJobsToActivate,
      fetchVariables: request.fetchVariable,
      withLease: request.withLease,
      fetchesBusinessIds: true,
      ...tenantSelectionOf(request),
      requestTimeoutMs: durationMs(request.requestTimeout),
      client: new GrpcPollClient(responses),
    };
    responses.onGone(activateJobs.execute(activation, caller, services));
  },
};

/**
 * Adapts a gRPC response stream to a poll. It is a class instead of closures to save memory, because thousands of polls wait at
 * once.
 */
class GrpcPollClient implements PollClient {
  constructor(private readonly responses: Responses<ActivateJobsResponse>) {}

  get gone(): boolean {
    return this.responses.gone;
  }

  send(jobs: readonly PolledJob[]): void {
    this.responses.send({ jobs: jobs.map(({ key, job, businessId }) => activatedJob(key, job, businessId)) });
  }

  complete(): void {
    this.responses.complete();
  }

  fail(error: GrpcError): void {
    this.responses.fail(error);
  }
}
