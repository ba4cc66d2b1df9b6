/** Reads the running versions over the REST API. */
import type { ScheduleState } from '@grevy/api';
import { withPermissionAdvice } from '@grevy/api/identity';
import type { RunningServer } from '@grevy/gateway/model-check/release/running-server';
import { DEFAULT_TENANT_ID } from '@grevy/protocol/enums';
import { RestFailure, type Method, type RestClient } from '../rest/rest-client.js';

/**
 * Creates a `RunningServer` that reads over the REST API.
 * @param timeout once this signal is aborted, no further request is sent
 */
export function runningServerAt(
  rest: RestClient,
  tenantId: string = DEFAULT_TENANT_ID,
  timeout?: AbortSignal,
): RunningServer {
  const send = async <Result>(method: Method, path: string, body?: object): Promise<Result> => {
    if (timeout?.aborted === true) throw new Error('The check took too long. A dry run has no time limit.');
    return rest.send<Result>(method, path, body).catch((error: unknown) => {
      if (!(error instanceof RestFailure) || error.status !== 403) throw error;
      throw new RestFailure(withPermissionAdvice(error.message, error.errorReason), error.status, error.code);
    });
  };
  const items = async <Item>(method: Method, path: string, body?: object): Promise<readonly Item[]> =>
    (await send<{ items: readonly Item[] }>(method, `/grevy${path}`, body)).items;
  return {
    versions: () => items('GET', `/running-versions?tenantId=${encodeURIComponent(tenantId)}`),
    modelsOf: (key) => items('GET', `/process-definitions/${key}/models`),
    formOf: async (key) => {
      const { formId: id, schema } = await send<{ formId: string; schema: string }>('GET', `/forms/${key}`);
      return { key, kind: 'form', id, base64: Buffer.from(schema).toString('base64'), links: [] };
    },
    scheduleOf: (processDefinitionId) =>
      send<ScheduleState>(
        'GET',
        `/grevy/schedules/state?${new URLSearchParams({ tenantId, processDefinitionId }).toString()}`,
      ),
    statesOf: (key, request) => items('POST', `/process-definitions/${key}/instance-states`, request),
  };
}
