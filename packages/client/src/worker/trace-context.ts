/** The trace context of a job, which a server with the OpenTelemetry exporter puts into its custom headers. */
import type { ActivatedJob } from '@grevy/protocol/gateway-messages/client';

/**
 * The W3C trace context of the job's span, as a carrier for `propagation.extract` of OpenTelemetry or as headers for an HTTP
 * request. It is empty unless the server traces process instances.
 */
export function traceContextOf(job: Pick<ActivatedJob, 'customHeaders'>): Record<string, string> {
  if (!job.customHeaders.includes('"traceparent"')) return {};
  const { traceparent } = JSON.parse(job.customHeaders) as { readonly traceparent?: unknown };
  return typeof traceparent === 'string' ? { traceparent } : {};
}
