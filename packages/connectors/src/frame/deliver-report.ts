/** Tells the engine the outcome of a connector's job. */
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

/** The engine may have taken the report. */
const NOT_REJECTED: ReadonlySet<StatusName> = new Set(['CANCELLED', 'UNAVAILABLE', 'DEADLINE_EXCEEDED']);

/** A report that the engine rejects becomes an incident. Otherwise the job would time out, and call again for ever. */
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
      // Only this tells a job that has ended or was replaced from a result that names an unknown element.
      if (!(refusal instanceof GatewayError && refusal.code === 'NOT_FOUND')) throw refusal;
    });
  }
}

/** After `ignoreError`, an ad-hoc sub-process has to end: without a result it would wait, and get no further job. */
function defaultAdHocResult({ kind }: ActivatedJob): AdHocResult | undefined {
  if (kind !== 'AD_HOC_SUB_PROCESS') return undefined;
  return { isCompletionConditionFulfilled: true, isCancelRemainingInstances: true };
}
