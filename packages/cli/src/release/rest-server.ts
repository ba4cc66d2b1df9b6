/** Reads the running versions over the REST API. */
import type { RunningServer } from '@grevy/gateway/model-check/release/running-server';
import { DEFAULT_TENANT_ID } from '@grevy/protocol/enums';
import type { Method, RestClient } from '../rest/rest-client.js';

/** @param timeout after it, no further request is sent */
export function runningServerAt(
  rest: RestClient,
  tenantId: string = DEFAULT_TENANT_ID,
  timeout?: AbortSignal,
): RunningServer {
  const items = async <Item>(method: Method, path: string, body?: object): Promise<readonly Item[]> => {
    if (timeout?.aborted === true) throw new Error('The check took too long. A dry run has no time limit.');
    return (await rest.send<{ items: readonly Item[] }>(method, `/grevy${path}`, body)).items;
  };
  return {
    versions: () => items('GET', `/running-versions?tenantId=${encodeURIComponent(tenantId)}`),
    modelsOf: (key) => items('GET', `/process-definitions/${key}/models`),
    statesOf: (key, request) => items('POST', `/process-definitions/${key}/instance-states`, request),
  };
}
