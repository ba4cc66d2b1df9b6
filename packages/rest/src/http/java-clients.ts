/**
 * Adapts paths and responses for Camunda's Java clients. The client 8.5 calls its few operations below `/v1`. Clients up to 8.7 reject
 * a topology with the fields of later versions. Clients up to 8.8 expect no body after the deletion of a resource. Clients up to
 * 8.10 expect numeric process keys even for a decision that was evaluated outside a process.
 */
import type { RestResponse } from '../response.js';
import type { Operation } from '../operation.js';

const JAVA_CLIENT = /^(camunda|zeebe)-client-java\/8\.(\d+)\./;
/** The value that records use for a missing key. */
const NO_KEY = '-1';
const PATH_OF_8_5 = /^\/v1(?=\/topology$|\/user-tasks\/\d+(\/(assignment|assignee|completion))?$)/;
const TOPOLOGY_FIELDS_OF_8_7 = [
  ...['brokers', 'clusterSize', 'partitionsCount', 'replicationFactor', 'gatewayVersion'],
  ...['nodeId', 'host', 'port', 'partitions', 'version', 'partitionId', 'role', 'health'],
];

/** Returns the path below `/v2` for an operation of API version 8.5, and any other path unchanged. */
export function currentPathOf(pathname: string): string {
  return pathname.replace(PATH_OF_8_5, '/v2');
}

export function readableTo(
  userAgent: string | undefined,
  { path }: Operation,
  response: RestResponse,
): RestResponse {
  const minorVersion = JAVA_CLIENT.exec(userAgent ?? '')?.[2];
  if (response === undefined || minorVersion === undefined) return response;
  if (path === '/topology' && Number(minorVersion) < 8)
    return JSON.parse(JSON.stringify(response, TOPOLOGY_FIELDS_OF_8_7)) as object;
  if (path === '/resources/{resourceKey}/deletion') return Number(minorVersion) < 9 ? undefined : response;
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
