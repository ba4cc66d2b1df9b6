// An erasure whose selection has many pages. The release tier sets GREVY_ERASED_CASES to the most that one request may select.
import { GrevyClient } from '@grevy/client';
import { CLAIM_FILES } from '@grevy/test-support/models/claim-case';
import { download, uploaded } from '@grevy/test-support/rest/document-calls';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { startServer } from '@grevy/test-support/server/running-server';
import { expect, onTestFinished, test } from 'vitest';

const CASES = Number(process.env['GREVY_ERASED_CASES'] ?? 0);
const CASES_PER_DOCUMENT = 20;
const EVENTUALLY = { timeout: 900_000, interval: 500 };

test.skipIf(CASES === 0)(
  'one request erases many cases with their messages and documents',
  { timeout: 1_800_000 },
  async () => {
    const server = await startServer(['--ephemeral', '--controlled-clock'], {
      ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT: '3',
      ZEEBE_BROKER_BACKPRESSURE_ENABLED: 'false',
    });
    onTestFinished(() => server.stop('SIGKILL'));
    const client = new GrevyClient({ address: server.address });
    onTestFinished(() => client.close());
    const post = async (path: string, body: object) => (await send(server, 'POST', path, { body })).body;
    const instances = async (filter: object) =>
      (await post('/process-instances/search', { filter, page: { limit: 1 } })).items;
    for (const [name, xml] of Object.entries(CLAIM_FILES)) await deployed(server, xml, name);
    const documents = [];
    for (let first = 0; first < CASES; first += CASES_PER_DOCUMENT) {
      const scan = await uploaded(server, 'scan');
      documents.push(scan);
      const customers = Array.from({ length: CASES_PER_DOCUMENT }, (_, index) => `c${first + index}`);
      const publish = (name: string, customer: string) =>
        client.publishMessage({
          name,
          correlationKey: customer,
          timeToLive: 86_400_000,
          variables: { customer, scan, total: 1 },
        });
      await Promise.all(
        customers.flatMap((customer) => [publish('paid', customer), publish('filed', customer)]),
      );
    }
    await expect.poll(() => instances({ state: 'ACTIVE' }), EVENTUALLY).toEqual([]);

    const { processInstanceKeys: _keys, ...result } = await post('/grevy/process-instances/erasure', {
      filter: { processDefinitionId: 'claim' },
    });

    expect(result).toMatchObject({
      erased: { cases: CASES, calledInstances: CASES, messages: 2 * CASES, documents: documents.length },
    });
    await expect.poll(() => instances({}), EVENTUALLY).toEqual([]);
    for (const scan of documents)
      await expect.poll(async () => (await download(server, scan)).status, EVENTUALLY).toBe(404);
  },
);
