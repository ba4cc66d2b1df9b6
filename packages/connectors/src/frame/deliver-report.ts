/** Reports the outcome of a connector's job to the engine. */
import {
  type ActivatedJob,
  type AdHocResult,
  GatewayError,
  type GrevyClient,
  type JobContext,
  type StatusName,
} from '@grevy/client';
import { messageOf } from '@grevy/protocol/message-of';
import { jsonText } from '../json.js';
import type { JobReport } from './job-report.js';

/** The statuses that do not prove a rejection, because the engine may have accepted the report. */
const NOT_REJECTED: ReadonlySet<StatusName> = new Set(['CANCELLED', 'UNAVAILABLE', 'DEADLINE_EXCEEDED']);

/**
 * Sends a job's result or failure to the engine. If the engine rejects it, the job is failed with an incident. Without that, the
 * job would time out, and the connector would repeat its call for ever.
 */
export async function deliver(
  report: JobReport,
  job: ActivatedJob,
  context: JobContext,
  client: GrevyClient,
): Promise<void> {
  const variables = jsonText(report.variables);
  try {
    switch (report.kind) {
      case 'completed':
        return await context.complete(variables, report.adHoc ?? defaultAdHocResult(job));
      case 'bpmnError':
        return await context.throwError({ ...report, variables });
      case 'failed':
        return await context.fail({ ...report, retryBackOffMs: report.retryBackoffMs, variables });
    }
  } catch (error) {
    if (context.signal.aborted || (error instanceof GatewayError && NOT_REJECTED.has(error.code)))
      throw error;
    const errorMessage = `The engine rejected the result of the connector. The call was made, and is not repeated. ${messageOf(error)}`;
    await client.failJob({ jobKey: job.key, retries: 0, errorMessage }).catch((refusal: unknown) => {
      // If failing the job gives NOT_FOUND too, the job has ended or was replaced, so there is nothing left to do. The first
      // NOT_FOUND did not prove that, because it could also mean that the result names an unknown element.
      if (!(refusal instanceof GatewayError && refusal.code === 'NOT_FOUND')) throw refusal;
    });
  }
}

/**
 * Returns the job result that ends an ad-hoc sub-process when the connector's error expression ignores an error (`ignoreError`).
 * Without a result, the sub-process would wait for ever, because it would get no further job.
 */
function defaultAdHocResult({ kind }: ActivatedJob): AdHocResult | undefined {
  if (kind !== 'AD_HOC_SUB_PROCESS') return undefined;
  return { isCompletionConditionFulfilled: true, isCancelRemainingInstances: true };
}
