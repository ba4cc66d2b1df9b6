/**
 * Detects job reports that can never be accepted. The worker fails such a job, which would otherwise time out and run again
 * forever without an incident.
 */
import type { ActivatedJob } from '@grevy/protocol/gateway-messages/client';
import { GatewayError } from '../gateway-error.js';
import { TokenError } from '../oauth/token-error.js';
import { isTooLarge } from '../retry-policy.js';

/** Whether the report had no effect because of its content, and not because of the connection or the state of the job. */
export function isRejectedReport(error: unknown, { kind }: ActivatedJob): boolean {
  // Unless the access token was missing, an error that is not a GatewayError means that the report failed its schema or could
  // not be encoded.
  if (!(error instanceof GatewayError)) return !(error instanceof TokenError);
  switch (error.code) {
    case 'INVALID_ARGUMENT':
    case 'ALREADY_EXISTS':
      return true;
    case 'RESOURCE_EXHAUSTED':
      return isTooLarge(error);
    case 'FAILED_PRECONDITION':
      return !/is in state|\blease|suspended/.test(error.description);
    // NOT_FOUND is the result's fault only if the result of an ad-hoc sub-process job names an element that does not exist.
    case 'NOT_FOUND':
      return kind === 'AD_HOC_SUB_PROCESS' && !error.description.includes('no such job');
    // These codes occur if the result's records do not fit into a batch, or if processing them has failed.
    case 'UNKNOWN':
    case 'INTERNAL':
      return error.description.includes('rejected with code');
    default:
      return false;
  }
}
