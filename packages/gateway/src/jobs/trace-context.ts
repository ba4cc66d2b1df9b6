/** Gives workers the W3C trace context of their job, as the custom header `traceparent` (ADR 210). Records do not have it. */
import {
  documentEntries,
  documentFromEntries,
  jsonString,
  type PushedJob,
  TraceIds,
  TRACEPARENT_HEADER,
  type TracingSettings,
} from '@grevy/protocol';

export type AddTraceContext = (job: PushedJob) => PushedJob;

/**
 * Returns a function that adds `traceparent` to a job. It changes nothing if tracing is not configured, or if the job already has
 * that header.
 */
export function traceContextAdder(settings: TracingSettings | undefined): AddTraceContext {
  if (settings === undefined) return (job) => job;
  const ids = new TraceIds(settings);
  return (pushed) => {
    const { key, job } = pushed;
    const headers = documentEntries(job.customHeaders);
    if (headers.some(([name]) => name === TRACEPARENT_HEADER)) return pushed;
    const value = jsonString(ids.traceparent(job.processInstanceKey, key));
    return {
      ...pushed,
      job: { ...job, customHeaders: documentFromEntries([...headers, [TRACEPARENT_HEADER, value]]) },
    };
  };
}
