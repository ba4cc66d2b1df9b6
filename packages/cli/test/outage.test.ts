// What the command line says about an outage, with topologies that the test with real brokers does not have.
import { GatewayError } from '@grevy/client';
import { expect, it } from 'vitest';
import { RestClient } from '../src/rest/rest-client.js';
import { reportOf } from '../src/terminal/failure.js';
import { diagnoseOutage, outageSentences } from '../src/terminal/outage.js';

const topologyWith = (role: string, health: string, more = {}) => ({
  clusterSize: 2,
  partitionsCount: 1,
  brokers: [{ nodeId: 0, partitions: [{ partitionId: 1, role, health }] }],
  ...more,
});
const timeout = (call: string) => new GatewayError(call, 'DEADLINE_EXCEEDED', 'Late');

it("names the broker that is down after scaling, and only counts those that Zeebe's gateway does not name", () => {
  expect(outageSentences(topologyWith('LEADER', 'HEALTHY', { downBrokerIds: [4] }))).toEqual([
    'Broker 4 is down.',
    expect.stringContaining('may itself be cut off'),
  ]);
  expect(outageSentences(topologyWith('LEADER', 'HEALTHY'))).toEqual([
    'The gateway reaches only 1 of 2 brokers.',
  ]);
});

it.each([
  ['DeployResource', async () => topologyWith('LEADER', 'HEALTHY'), /Allow more time/],
  ['DeployResource', () => Promise.reject(new Error('Lost')), /Allow more time/],
  ['DeployResource', async () => topologyWith('LEADER', 'UNHEALTHY'), /no healthy leader\.$/],
  ['BroadcastSignal', async () => topologyWith('FOLLOWER', 'HEALTHY'), /leader\.\n.*Check before you repeat/],
])('explains the timeout of %s (%#)', async (call, readTopology, text) => {
  const error = timeout(call);
  await diagnoseOutage(error, readTopology);
  expect(reportOf(error)).toEqual({ message: expect.stringMatching(text), exitCode: 1, code: error.code });
});

it.each([
  ['leader', /Allow more time/],
  ['follower', /no healthy leader\.$/],
])('explains the timeout of a REST request while the only broker is a %s', async (role, text) => {
  const body = Buffer.from(JSON.stringify(topologyWith(role, 'healthy')));
  const send = async ({ path }) => (path === '/topology' ? { body } : Promise.reject(timeout(path)));
  await expect(new RestClient({ root: 'here', send }).send('POST', '/a')).rejects.toThrow(text);
});

it('does not call a gateway unreachable that cannot sign anybody in', () => {
  const text =
    'The gateway cannot read users and permissions from partition 1 at present. Please try again later.';
  expect(reportOf(new GatewayError('Topology', 'UNAVAILABLE', text)).message).toMatch(
    /reaches no broker.*GREVY_CLUSTER_SECRET/,
  );
});
