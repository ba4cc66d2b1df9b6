/** StreamActivatedJobs: pushes jobs to a worker as they become available, until the worker leaves or its access ends. */
import { onAccessEnd } from '../auth/open-calls.js';
import { activateJobs, jobRestrictionOf } from '../commands/activate-jobs.js';
import { streamTimeoutInvalid, streamTypeBlank } from '../errors.js';
import { durationMs, int64Text } from '../grpc/int64.js';
import type { ActivatedJob } from '../grpc/messages.js';
import { refuseConnectorsOfCopy } from '../restored-copy.js';
import type { Deliveries, ServerStreamingRpc } from './server-streaming-rpc.js';
import { tenantSelectionOf } from './tenant-selection.js';

export const streamActivatedJobsRpc: ServerStreamingRpc<'StreamActivatedJobs', Deliveries<ActivatedJob>> = {
  name: 'StreamActivatedJobs',
  permission: activateJobs.permission,
  handle: (request, responses, caller, { bus, jobStreams, tenants, runtime }) => {
    refuseConnectorsOfCopy(request.worker, bus);
    const tenantIds = tenants.listOfRequest('StreamActivatedJobs', tenantSelectionOf(request), caller.access);
    if (request.type.trim() === '') throw streamTypeBlank();
    const timeoutMs = durationMs(request.timeout);
    if (timeoutMs < 1) throw streamTimeoutInvalid(int64Text(request.timeout));
    const cancelExpiry = onAccessEnd(caller, runtime, (reason) => {
      stop();
      responses.fail(reason);
    });
    const stop = jobStreams.serve(
      {
        jobType: request.type,
        worker: request.worker,
        timeoutMs,
        fetchVariables: request.fetchVariable,
        withLease: request.withLease,
        tenantIds,
        authorizedTenants: tenants.authorizedFor(caller.access),
        restriction: jobRestrictionOf(caller.access),
        callerName: caller.access.sender?.name,
        peer: responses.peer,
      },
      {
        get gone() {
          return responses.gone;
        },
        get unreadBytes() {
          return responses.unreadBytes;
        },
        isProxied: responses.isProxied,
        deliver: (job) => responses.deliver(job),
        fail: (error) => {
          cancelExpiry();
          responses.fail(error);
        },
      },
    );
    responses.onGone(() => {
      cancelExpiry();
      stop();
    });
  },
};
