// When a gRPC address and a REST address count as one server. Both connections are mocks.
import { GatewayError, RestTransport } from '@grevy/client';
import { expect, it, vi } from 'vitest';
import { checkSameServer, hasRestApi } from '../src/terminal/same-server.js';
import { mockRest } from './mock-api.js';
import { mockTerminal, stub } from './mock-process.js';

mockTerminal();

const broker = (nodeId: number, port = 26501) => ({ nodeId, host: 'broker', port });
const CLUSTER = { clusterId: 'a', brokers: [broker(0), broker(1)] };
const REST = { restAddress: 'http://rest.invalid' };
const clientOf = (topology: object, address = 'grpc.invalid:1') => ({
  settings: { address, ...REST },
  topology: async () => topology,
});
const refusalOf = (...args) => checkSameServer(...args).catch(({ message }) => message);
const DIFFERENT = expect.stringContaining('They do not respond as the same server.');

it.each([
  [{}, {}, undefined],
  [{}, { clusterId: 'b' }, DIFFERENT],
  [{ clusterId: '' }, {}, undefined],
  [{}, { clusterId: undefined }, undefined],
  [{}, { brokers: [broker(1), broker(2)] }, undefined],
  [{}, { brokers: [broker(2)] }, DIFFERENT],
  [{}, { brokers: [broker(0), broker(1, 26601)] }, DIFFERENT],
  [{}, { brokers: [{ ...broker(0), host: 'other' }] }, DIFFERENT],
  [{ installationId: 'i' }, {}, DIFFERENT],
  [{}, { brokers: undefined }, expect.stringMatching(/could not be asked.*is not a Grevy server/)],
])('compares the topology %j over gRPC with %j over REST', async (overGrpc, overRest, refusal) => {
  mockRest(() => ({ ...CLUSTER, ...overRest }));
  const client = clientOf({ ...CLUSTER, ...overGrpc }, 'grpc.invalid:26500');
  expect(await refusalOf(REST, client, 'gRPC')).toEqual(refusal);
});

it.each([
  [{ host: 'grpc.invalid' }, 1, {}, DIFFERENT],
  [{ port: '1' }, 1, {}, DIFFERENT],
  [{ address: 'named.invalid:1' }, 1, { ZEEBE_PORT: '1' }, expect.stringContaining('ZEEBE_PORT leads')],
  [{ address: 'named.invalid:1', ...REST }, 1, { ZEEBE_PORT: '1' }, undefined],
  [{ port: '1', ...REST }, 1, {}, undefined],
  [{}, 1, {}, undefined],
  [{ host: 'grpc.invalid' }, 26500, {}, undefined],
  [{ host: 'grpc.invalid' }, 26500, { ZEEBE_REST_ADDRESS: REST.restAddress }, DIFFERENT],
  [{ host: 'grpc.invalid' }, 26500, { CAMUNDA_REST_ADDRESS: REST.restAddress }, DIFFERENT],
])('checks a REST command with the flags %j, the port %i and %j', async (flags, port, env, refusal) => {
  mockRest(() => ({ ...CLUSTER, clusterId: 'b' }));
  for (const [name, value] of Object.entries(env)) vi.stubEnv(name, value);
  expect(await refusalOf(flags, clientOf(CLUSTER, `grpc.invalid:${port}`), 'REST')).toEqual(refusal);
});

it.each([
  [
    {},
    expect.stringContaining(
      '--address names named.invalid:1, but ZEEBE_HOST or ZEEBE_PORT leads to grpc.invalid:1.',
    ),
  ],
  [{ host: 'grpc.invalid' }, undefined],
  [{ port: '1' }, undefined],
])('lets ZEEBE_HOST override --address only together with %j', async (flags, refusal) => {
  vi.stubEnv('ZEEBE_HOST', 'grpc.invalid');
  expect(await refusalOf({ address: 'named.invalid:1', ...flags }, clientOf(CLUSTER), 'gRPC')).toEqual(
    refusal,
  );
});

it('changes nothing if the named REST address is unreachable or no address', async () => {
  stub(RestTransport.prototype, 'send', () =>
    Promise.reject(new GatewayError('call', 'UNAVAILABLE', 'Refused')),
  );
  expect(await refusalOf(REST, clientOf(CLUSTER), 'gRPC')).toMatch(
    /^Nothing was changed.*same server: The REST API is not reachable at \S+ \(Refused\)\.\nAdd --address/,
  );
  expect(await refusalOf({ restAddress: 'http://' }, clientOf(CLUSTER), 'gRPC')).toMatch(
    /^--rest-address needs an address/,
  );
});

it('takes no REST API for that of a gateway without an installation ID', async () => {
  const send = mockRest(() => CLUSTER);
  expect([await hasRestApi(REST, clientOf(CLUSTER), 1_000), send.mock.calls]).toEqual([false, []]);
});
