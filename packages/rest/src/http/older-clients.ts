/**
 * Adapts two responses for older Java clients, which cannot read them in the form of API version 8.9. Clients up to 8.8 expect no
 * body after the deletion of a resource. Clients up to 8.9 expect numeric process keys even for a decision that was evaluated
 * outside a process.
 */
import type { RestResponse } from '../response.js';
import type { Operation } from '../operation.js';
import { readableToCommandLine } from './older-command-lines.js';

const JAVA_CLIENT = /^(camunda|zeebe)-client-java\/8\.(\d)\./;
/** The value that records use for a missing key. */
const NO_KEY = '-1';

export function readableTo(
  userAgent: string | undefined,
  { path }: Operation,
  response: RestResponse,
): RestResponse {
  const minorVersion = JAVA_CLIENT.exec(userAgent ?? '')?.[2];
  if (response === undefined) return response;
  if (minorVersion === undefined) return readableToCommandLine(userAgent ?? '', path, response);
  if (path === '/resources/{resourceKey}/deletion') return minorVersion === '9' ? response : undefined;
  if (!path.startsWith('/decision-instances/')) return response;
  if (!('items' in response) || !Array.isArray(response.items)) return withKeys(response);
  return { ...response, items: (response.items as readonly object[]).map(withKeys) };
}

function withKeys(evaluation: object): object {
  const { processInstanceKey, processDefinitionKey, elementInstanceKey } = evaluation as Partial<
    Record<string, unknown>
  >;
  return {
    ...evaluation,
    processInstanceKey: processInstanceKey ?? NO_KEY,
    processDefinitionKey: processDefinitionKey ?? NO_KEY,
    elementInstanceKey: elementInstanceKey ?? NO_KEY,
  };
}
