/**
 * Keeps a job locked while its handler takes longer than the lease (UpdateJobTimeout; spec 01 §1.4).
 *
 * Renews every half lease, so that one failed attempt does no harm, and stops when the job is done, lost, or has been
 * kept for as long as the worker may: a handler that hangs gives its job up in the end.
 */
import { sleep } from '@grevy/runtime/sleep';
import { GatewayError } from '../gateway-error.js';
import type { ActivatedJob } from '@grevy/protocol/gateway-messages/client';
import { WAITED_LEASE_SHARE } from '../limits.js';
import { type JobGateway, referenceTo } from './job-gateway.js';
import type { JobWorkerSettings } from './job-worker-options.js';

/** @param stopped when the job is done */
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

/** Gives a job that has waited for its handler a whole lease again. @returns false if the job is lost, or may be */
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
    // Zeebe 8.3 cannot renew a lease, so the handler gets the rest of it.
    return !isLost(error) && leftMs() > 0;
  }
}

/** The job is gone, or is nobody's because its lease ended. */
function isLost(error: unknown): error is GatewayError {
  return (
    error instanceof GatewayError && (error.code === 'NOT_FOUND' || error.code === 'FAILED_PRECONDITION')
  );
}
