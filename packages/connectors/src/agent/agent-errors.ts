/** The errors of the AI agent, with the codes that error expressions test for (spec 34 §6.1). */
import type { JsonObject } from '@grevy/client';
import { ConnectorError, ConnectorInputError } from '../errors.js';

type ModelErrorCode = 'FAILED_MODEL_CALL' | 'FAILED_TO_PARSE_RESPONSE_CONTENT';

type FinalErrorCode =
  | 'MAXIMUM_NUMBER_OF_MODEL_CALLS_REACHED'
  | 'NO_USER_MESSAGE_CONTENT'
  | 'TOOL_CALL_RESULTS_ON_EMPTY_CONTEXT'
  | 'MIGRATION_MISSING_TOOLS'
  | 'AD_HOC_SUB_PROCESS_NOT_FOUND'
  | 'AD_HOC_SUB_PROCESS_XML_FETCH_ERROR'
  | 'AD_HOC_TOOL_DEFINITION_INVALID';

/** Returns a retryable error, because another call of the language model may succeed. */
export function modelError(code: ModelErrorCode, message: string, variables?: JsonObject): ConnectorError {
  return new ConnectorError(message, { code, variables });
}

/** Returns an error that is not retried, because a retry would fail in the same way. */
export function finalError(code: FinalErrorCode, message: string): ConnectorError {
  return new ConnectorInputError(message, { code });
}
