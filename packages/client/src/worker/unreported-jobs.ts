/**
 * Detects a handler that returns without ending its job. A handler may end the job through any client instead of its context, so
 * all clients in the Node.js process share this module's state.
 */
import type { ActivatedJob } from '@grevy/protocol/gateway-messages/client';

const REPORTS: ReadonlySet<string> = new Set(['CompleteJob', 'FailJob', 'ThrowError']);

/** The keys of the jobs whose handlers are running, and for which no client has sent a report. */
export const unreportedJobKeys = new Set<string>();

export function noteIfReport(call: string, request: object): void {
  if (unreportedJobKeys.size > 0 && REPORTS.has(call) && 'jobKey' in request)
    unreportedJobKeys.delete(String(request.jobKey));
}

export function unreportedWarning({ key, type }: ActivatedJob, timeoutMs: number): string {
  return (
    `@grevy/client: The handler for jobs of type '${type}' returned without ending job ${key}, which will be handled again ` +
    `after ${timeoutMs} ms. Call context.complete, fail or throwError, or set autoComplete: true. ` +
    'If the job is ended elsewhere, set warnIfUnreported: false.'
  );
}
