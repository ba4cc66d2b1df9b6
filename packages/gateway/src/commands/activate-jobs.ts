/** Gives a worker jobs of a type, and waits for them if there are none (long polling). */
import { type Access, permittedIds, perResource, senderOfCommand } from '@grevy/protocol';
import { tokenTimeLeftMs } from '../auth/open-calls.js';
import type { Peer } from '../caller.js';
import type { GatewayCommand } from '../command.js';
import { saturatedDurationMs } from '../durations.js';
import type { JobRestriction, PollClient } from '../jobs/poll.js';
import { serveUntilAccessChanges } from '../jobs/revocable-poll.js';
import { refuseConnectorsOfCopy } from '../restored-copy.js';
import type { GatewaySettings } from '../settings.js';
import type { TenantSelection } from '../tenants.js';

export interface ActivateJobs extends TenantSelection {
  readonly jobType: string;
  readonly worker: string;
  /** The worker's address and connection; undefined for a client in the same process. */
  readonly peer?: Peer | undefined;
  /** How long the jobs are locked. */
  readonly timeoutMs: number;
  readonly maxJobs: number;
  readonly fetchVariables: readonly string[];
  /** Whether the jobs are to come with the business ids of their process instances. */
  readonly fetchesBusinessIds?: boolean;
  /** Whether each job gets a lease token (spec 36 §4). */
  readonly withLease?: boolean | undefined;
  /** How long to wait for jobs. 0 selects the default, and a negative value disables waiting. */
  readonly requestTimeoutMs: number;
  /** Receives the jobs, and the end of the request. */
  readonly client: PollClient;
}

/** Starts a job activation. It returns a function that the transport must call when the client disconnects. */
export const activateJobs: GatewayCommand<ActivateJobs, () => void> = {
  permission: perResource('PROCESS_DEFINITION.UPDATE_PROCESS_INSTANCE'),
  execute: (request, caller, { bus, longPolling, tenants, settings, runtime }) => {
    refuseConnectorsOfCopy(request.worker, bus);
    return serveUntilAccessChanges(longPolling, caller, {
      request: {
        jobType: request.jobType,
        worker: request.worker,
        callerName: caller.access.sender?.name,
        peer: request.peer,
        timeoutMs: saturatedDurationMs(request.timeoutMs),
        maxJobs: request.maxJobs,
        fetchVariables: request.fetchVariables,
        fetchesBusinessIds: request.fetchesBusinessIds,
        withLease: request.withLease,
        tenantIds: tenants.listOfRequest('ActivateJobs', request, caller.access),
        authorizedTenants: tenants.authorizedFor(caller.access),
        restriction: jobRestrictionOf(caller.access),
        waitMs: Math.min(waitMs(request.requestTimeoutMs, settings), tokenTimeLeftMs(caller, runtime)),
      },
      client: request.client,
    });
  },
};

/** Returns the processes whose jobs the caller may activate, or undefined if the caller is not restricted. */
export function jobRestrictionOf(access: Access): JobRestriction | undefined {
  const processIds = permittedIds(access.permissions, 'PROCESS_DEFINITION.UPDATE_PROCESS_INSTANCE');
  return processIds && { processIds, sender: senderOfCommand(access, 'JOB_BATCH', 'ACTIVATE') };
}

function waitMs(requestedMs: number, { longPolling }: GatewaySettings): number {
  if (!longPolling.enabled) return 0;
  return requestedMs === 0 ? longPolling.timeoutMs : Math.max(0, saturatedDurationMs(requestedMs));
}
