// Who may remove an exporter or accept its gap, and when the request is rejected.
import { managementEndpoints } from '@grevy/management';
import { expect, it, onTestFinished, vi } from 'vitest';
import { operatedCluster } from '../src/cluster/operated-cluster.js';
import { loadConfiguration } from '../src/configuration/load-configuration.js';

const PASSWORDS = { CAMUNDA_SECURITY_AUTHENTICATION_METHOD: 'basic' };
const ENABLED = { MANAGEMENT_ENDPOINT_EXPORTING_ENABLED: 'true' };
const NOTHING = { configured: [], missing: [], atGap: [] };

const DOWN = undefined;

const requestsTo = (brokers: readonly (object | undefined)[]) => ({
  brokerIds: [...brokers.keys()],
  ask: async (nodeId: number) => {
    if (brokers[nodeId] === DOWN) throw new Error('No responders');
    return { kind: 'answer', answer: { ...NOTHING, ...brokers[nodeId] } };
  },
});

/** Resolves to the status, and to the number of operations that the brokers have got. */
async function post(
  action: string,
  brokers: readonly (object | undefined)[],
  environment = {},
  isLocal = true,
) {
  const cluster = { exporters: operatedCluster(requestsTo(brokers)).exporters, operateAll: vi.fn() };
  const { endpoints, close } = managementEndpoints({
    broker: () => ({}),
    cluster: () => cluster,
    isEnabled: loadConfiguration({ environment }).server.isEndpointEnabled,
  });
  onTestFinished(close);
  const endpoint = endpoints.find(({ path }) => path === `/actuator/exporting/${action}`);
  const response = await endpoint?.answer({
    below: [],
    query: new URLSearchParams('exporter=audit'),
    isLocal,
  });
  return [response?.status ?? 404, cluster.operateAll.mock.calls.length];
}

it.each([
  [{}, true, [204, 1]],
  [{}, false, [404, 0]],
  [PASSWORDS, true, [404, 0]],
  [{ MANAGEMENT_ENDPOINT_EXPORTING_ENABLED: 'false' }, true, [404, 0]],
  [{ ...PASSWORDS, ...ENABLED }, false, [204, 1]],
])('with %j, a request that is local (%s) gives %j', async (environment, isLocal, expected) => {
  for (const action of ['remove', 'accept-gap'])
    expect(await post(action, [{ missing: ['audit'], atGap: ['audit'] }], environment, isLocal)).toEqual(
      expected,
    );
});

it.each([
  ['remove', [{ missing: ['audit'] }, { configured: ['audit'] }]],
  ['remove', [{ missing: ['audit'] }, DOWN]],
  ['remove', [{ missing: ['other'] }]],
  ['accept-gap', [{ configured: ['audit'], atGap: ['other'] }]],
])('%s changes nothing with the brokers %j', async (action, brokers) => {
  expect(await post(action, brokers)).toEqual([409, 0]);
});

it('accepts a gap while a broker is down, because the partition is unhealthy until then', async () => {
  expect(await post('accept-gap', [{ atGap: ['audit'] }, DOWN])).toEqual([204, 1]);
});
