/** The request and the response of `client.correlateMessage`. */
import type { RestCalls } from '@grevy/protocol';
import { parsedObject, PLAIN_JSON } from '../json-mapper.js';

export interface CorrelateMessageRequest {
  readonly name: string;
  readonly correlationKey?: string;
  readonly variables?: string;
  readonly tenantId?: string;
  readonly businessId?: string;
}

export interface CorrelateMessageResponse {
  readonly messageKey: string;
  /** The key of the instance that the message has started, or else of the first instance that has received the message. */
  readonly processInstanceKey: string;
  readonly tenantId: string;
}

/**
 * Builds the REST request that correlates a message.
 * @throws SyntaxError or TypeError if the variables are not a JSON object
 */
export function correlationCall({
  variables,
  correlationKey = '',
  ...fields
}: CorrelateMessageRequest): RestCalls['CorrelateMessage'] {
  // The variables are inserted as text, so that numbers stay exact. Parsing them ensures that they cannot add other fields.
  const document = variables || '{}';
  parsedObject(document, PLAIN_JSON);
  return { body: `${JSON.stringify({ ...fields, correlationKey }).slice(0, -1)},"variables":${document}}` };
}
