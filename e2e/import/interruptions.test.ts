// `grevy import apply` while the command, the server or a leader is killed. A relay in front of the server picks the moment.
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { NATS_SERVER, RunningCluster } from '@grevy/test-support/cluster/running-cluster';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { startProgram } from '@grevy/test-support/processes/run-program';
import { deployed } from '@grevy/test-support/rest/rest-calls';
import { startServer } from '@grevy/test-support/server/running-server';
import { call, grevy, search, type Server, succeeded } from './moves.js';

const ORDERS = 800;
/** Their hierarchy needs several requests. */
const ITEMS = 1_500;
const EVENTUALLY = { timeout: 60_000, interval: 500 };
const PARTITIONS = { ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT: '2' };
const ORDER = `process order
  start: startEvent
  pack: serviceTask type=pack
  paid: boundaryEvent attachedTo=pack onMessage=paid correlationKey="=id"
  end: endEvent
  f1: start -> pack
  f2: paid -> end`;
const MAILING = `process mailing
  start: startEvent
  mail: serviceTask type=mail loop.inputCollection="=items" loop.inputElement=item
  f1: start -> mail`;

const directory = mkdtempSync(join(tmpdir(), 'grevy-interrupted-'));
const bundle = join(directory, 'bundle');
const orderKeys: string[] = [];

beforeAll(async () => {
  const source = await startServer(['--ephemeral', '--no-read-model'], PARTITIONS);
  try {
    for (const model of [ORDER, MAILING])
      expect((await deployed(source, modelToXml(model))).status).toBe(200);
    const start = async (processDefinitionId: string, variables: object) =>
      (await call(source, 'POST', '/process-instances', { processDefinitionId, variables }))
        .processInstanceKey;
    await start('mailing', { items: Array.from({ length: ITEMS }, (_, item) => item) });
    for (let first = 0; first < ORDERS; first += 20)
      orderKeys.push(
        ...(await Promise.all(
          Array.from({ length: 20 }, (_, index) => start('order', { id: `o${first + index}` })),
        )),
      );
    expect(await succeeded(source, 'export', '--out', bundle)).toContain('unread-settings');
  } finally {
    await source.stop('SIGKILL');
  }
});

afterAll(() => rmSync(directory, { recursive: true }));

/** A source without a read model cannot show its cluster variables. */
const APPLY = ['import', 'apply', bundle, '--accept', 'unread-settings'];

/** Forwards requests to the server. It lets the first request that `matches` take effect, calls `interrupt`, and loses the response. */
async function relayTo(
  server: () => Server,
  matches: (path: string, body: string) => boolean,
  interrupt: () => Promise<unknown>,
) {
  let interruption: Promise<unknown> | undefined;
  const relay = createServer(async (request, response) => {
    try {
      const { method, url = '' } = request;
      const body = await buffer(request);
      const init =
        body.length === 0 ? { method } : { method, body, headers: { 'content-type': 'application/json' } };
      const answer = await fetch(`http://${server().restAddress}${url}`, init);
      const content = Buffer.from(await answer.arrayBuffer());
      if (interruption === undefined && matches(url, body.toString())) {
        await (interruption = interrupt());
        response.destroy();
      } else response.writeHead(answer.status).end(content);
    } catch {
      response.destroy();
    }
  });
  await once(relay.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void relay.close().closeAllConnections());
  return {
    restAddress: `127.0.0.1:${relay.address().port}`,
    hasInterrupted: () => interruption !== undefined,
  };
}

const isFirstOfParts = (_path: string, body: string) => /"part":1,"partCount":[2-9]/.test(body);

async function expectWholeImport(server: Server): Promise<void> {
  expect(await succeeded(server, 'import', 'verify', bundle)).toContain(`${ORDERS + 1} root instances`);
  await succeeded(server, 'import', 'release');
  const total = async (kind: string) =>
    (await call(server, 'POST', `/${kind}/search`, { page: { limit: 1 } })).page.totalItems;
  await expect.poll(() => total('process-instances'), EVENTUALLY).toBe(ORDERS + 1);
  await expect.poll(() => total('jobs'), EVENTUALLY).toBe(ORDERS + ITEMS);
  for (const id of [0, 1, 2, ORDERS - 1]) {
    const correlated = await call(server, 'POST', '/messages/correlation', {
      name: 'paid',
      correlationKey: `o${id}`,
    });
    expect(correlated.processInstanceKey).toBe(orderKeys[id]);
  }
  await expect
    .poll(() => search(server, 'process-instances', { state: 'COMPLETED' }), EVENTUALLY)
    .toHaveLength(4);
}

describe('an interrupted import', () => {
  test('goes on after kill -9 of the command and of the server, and cannot be released before', async () => {
    const start = () => startServer(['--data', join(directory, 'target')], PARTITIONS);
    let server = await start();
    onTestFinished(() => server.stop('SIGKILL'));

    const killingCommand = await relayTo(
      () => server,
      isFirstOfParts,
      async () => command.kill('SIGKILL'),
    );
    const command = startProgram('grevy', [...APPLY, '--restAddress', killingCommand.restAddress]);
    expect(await once(command, 'exit')).toEqual([null, 'SIGKILL']);
    expect(JSON.parse(await succeeded(server, 'import', 'status', '--json'))).toMatchObject({
      phase: 'importing',
      isComplete: false,
    });
    expect(await grevy(server, 'import', 'release')).toMatchObject({
      exitCode: 1,
      stderr: expect.stringContaining(`of ${ORDERS + 1} root instances`),
    });

    const killingServer = await relayTo(
      () => server,
      isFirstOfParts,
      async () => {
        await server.stop('SIGKILL');
        server = await start();
      },
    );
    expect(await succeeded(killingServer, ...APPLY)).toContain(`Imported ${ORDERS + 1} root instances`);
    expect(killingServer.hasInterrupted()).toBe(true);
    await expectWholeImport(server);
  });

  test.skipIf(NATS_SERVER === undefined)('goes on when the leader of partition 1 is lost', async () => {
    const cluster = await RunningCluster.start({ size: 3, partitionsCount: 2 });
    onTestFinished(() => cluster.destroy());
    const gateway = () => cluster.broker(cluster.running[0]);
    const relay = await relayTo(gateway, isFirstOfParts, async () => {
      const { brokers } = await call(gateway(), 'GET', '/topology');
      const leader = brokers.find(({ partitions }) =>
        partitions.some(({ partitionId, role }) => partitionId === 1 && role === 'leader'),
      );
      await cluster.kill(leader.nodeId, { withServer: true });
    });

    expect(await succeeded(relay, ...APPLY)).toContain(`Imported ${ORDERS + 1} root instances`);
    expect(cluster.running).toHaveLength(2);
    await expectWholeImport(gateway());
  });
});
