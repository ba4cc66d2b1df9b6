// A command whose flags name one protocol of a server must not reach another server over the other protocol.
import { modelToXml } from '@grevy/test-support/models/model-language';
import { run } from '@grevy/test-support/processes/run-in-process';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { type EmbeddedApi, type ServedApi, startEmbeddedApi } from '@grevy/test-support/server/embedded-api';
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { tableTest } from '@grevy/test-support/cases/quick-and-long';

const MODEL = 'process claim\n start: startEvent\n pay: serviceTask type=pay\n f: start -> pay';

let production: EmbeddedApi;
let other: EmbeddedApi;
let secondGateway: ServedApi;

beforeAll(async () => {
  production = await startEmbeddedApi({ partitionCount: 1 });
  other = await startEmbeddedApi({ partitionCount: 1 });
  secondGateway = await production.startOtherGateway();
  await deployed(production, modelToXml(MODEL));
});
afterAll(() => Promise.all([production.stop(), other.stop()]));

const post = async (path: string, body: object) => (await send(production, 'POST', path, { body })).body;
const start = async () =>
  (await post('/process-instances', { processDefinitionId: 'claim' })).processInstanceKey;
const instances = async () => (await post('/process-instances/search', {})).items;
const grevy = (line: string, env = {}) =>
  run('grevy', line.split(' '), {
    env: { ZEEBE_ADDRESS: production.gatewayAddress, ZEEBE_REST_ADDRESS: production.restAddress, ...env },
  });

const LINES = [
  ['cancel claim --yes', '--address'],
  ['suspend KEY', '--address'],
  ['cancel KEY', '--rest-address'],
  ['create claim', '--rest-address'],
];
const addressOf = (server: ServedApi, flag: string) =>
  flag === '--address' ? server.gatewayAddress : server.restAddress;

tableTest(LINES)('"%s" changes nothing if %s names another server', async (line, flag) => {
  const key = await start();
  const before = await instances();
  const missing = flag === '--address' ? '--rest-address' : '--address';

  const { exitCode, stderr } = await grevy(`${line.replace('KEY', key)} ${flag} ${addressOf(other, flag)}`);

  expect(await instances()).toEqual(before);
  expect(exitCode).toBe(2);
  for (const text of [addressOf(other, flag), addressOf(production, missing), `Add ${missing} `])
    expect(stderr).toContain(text);
});

it.each(LINES)('"%s" runs if %s names another gateway of the same server', async (line, flag) => {
  const words = `${line.replace('KEY', await start())} ${flag} ${addressOf(secondGateway, flag)}`;
  expect(await grevy(words)).toMatchObject({ exitCode: 0, stderr: '' });
});

it('changes nothing if the named address does not respond as a server', async () => {
  expect(await grevy(`cancel ${await start()} --rest-address ${other.managementAddress}`)).toMatchObject({
    exitCode: 2,
    stderr: expect.stringContaining('could not be asked'),
  });
});

it.each([
  [{}, 0],
  [{ isCopy: true }, 2],
  [{ restoreId: '1' }, 2],
  [{ brokers: [{ nodeId: 0, host: 'elsewhere', port: 26501, version: '8.3.13', partitions: [] }] }, 2],
])('tells clusters apart that differ by %j', async (difference, exitCode) => {
  for (const server of [production, other]) {
    const { bus } = server.gateway.services;
    const topology = { ...bus.topology(), singleBrokerId: undefined, ...(server === other && difference) };
    const spy = vi.spyOn(bus, 'topology').mockReturnValue(topology);
    onTestFinished(() => spy.mockRestore());
  }
  expect((await grevy(`processes --address ${other.gatewayAddress}`)).exitCode).toBe(exitCode);
});

it('refuses an --address that ZEEBE_PORT would override', async () => {
  const env = { ZEEBE_PORT: production.gatewayAddress.split(':')[1] };
  expect(await grevy(`create claim --address ${other.gatewayAddress}`, env)).toMatchObject({
    exitCode: 2,
    stderr: expect.stringContaining('ZEEBE_PORT'),
  });
  expect((await grevy(`create claim --address ${production.gatewayAddress}`, env)).exitCode).toBe(0);
});
