/**
 * Renews a job's lease while its handler is running (UpdateJobTimeout; spec 01 §1.4).
 *
 * It renews every half lease, so that one failed attempt does no harm. It stops when the job is done or lost, or at the renewal
 * time limit, so a hanging handler eventually loses its job.
 */
import { sleep } from '@grevy/runtime/sleep';
import { GatewayError } from '../gateway-error.js';
import type { ActivatedJob } from '@grevy/protocol/gateway-messages/client';
import { WAITED_LEASE_SHARE } from '../limits.js';
import type { JobGateway } from './job-gateway.js';
import { referenceTo } from './job-reference.js';
import type { JobWorkerSettings } from './job-worker-options.js';

/** Renews a job's lease periodically until `stopped` is aborted, the job is lost, or the renewal time limit is reached. */
export async function renewLease(
  job: ActivatedJob,
  gateway: JobGateway,
  settings: JobWorkerSettings,
  stopped: AbortSignal,
  onLost: (error: GatewayError) => void,
  onRenewed: () => void,
): Promise<void> {
  const { timeoutMs, renewLeaseForMs, metrics, onError, runtime } = settings;
  const intervalMs = timeoutMs / 2;
  for (let keptMs = intervalMs; keptMs <= renewLeaseForMs; keptMs += intervalMs) {
    await sleep(runtime, intervalMs, stopped);
    if (stopped.aborted) return;
    try {
      await gateway.updateJobTimeout(
        { ...referenceTo(job), timeout: timeoutMs },
        { signal: stopped, timeoutMs: Math.max(1, intervalMs), retry: false },
      );
      onRenewed();
      metrics.leaseRenewed?.();
    } catch (error) {
      if (stopped.aborted) return;
      if (isLost(error)) return onLost(error);
      onError(error, job);
      if (error instanceof GatewayError && error.code === 'UNIMPLEMENTED') return;
    }
  }
}

/**
 * Resets a job's lease to its full duration, after the job has waited for a free handler.
 * @returns false if the worker may no longer have the lease
 */
export async function restartLease(
  job: ActivatedJob,
  gateway: JobGateway,
  { timeoutMs, metrics, runtime }: JobWorkerSettings,
  leaseStartMs: number,
): Promise<boolean> {
  const leftMs = () =>
    Math.floor(leaseStartMs + timeoutMs * WAITED_LEASE_SHARE.abandoned - runtime.monotonicMs());
  const options = { timeoutMs: leftMs() };
  if (options.timeoutMs <= 0) return false;
  try {
    await gateway.updateJobTimeout({ ...referenceTo(job), timeout: timeoutMs }, options);
    metrics.leaseRenewed?.();
    return true;
  } catch (error) {
    // Zeebe 8.3 cannot renew a lease, so after such a failure the handler runs with the remaining lease.
    return !isLost(error) && leftMs() > 0;
  }
}

/** Whether the error means that the job no longer exists, or that its lease has ended. */
function isLost(error: unknown): error is GatewayError {
  return (
    error instanceof GatewayError && (error.code === 'NOT_FOUND' || error.code === 'FAILED_PRECONDITION')
  );
}
