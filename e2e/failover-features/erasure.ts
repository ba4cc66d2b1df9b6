// An erasure leaves no value of its cases in any table or state of any replica, although a broker dies in the middle of it.
import { join } from 'node:path';
import { CheckpointStore } from '@grevy/store';
import { expect } from 'vitest';
import { rowsOf } from '@grevy/test-support/cluster/stored-history';
import { CLAIM_FILES } from '@grevy/test-support/models/claim-case';
import { run } from '@grevy/test-support/processes/run-in-process';
import { download, uploaded } from '@grevy/test-support/rest/document-calls';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { ADMIN, ADMIN_HEADERS as headers } from './administrator.js';
import { EVENTUALLY, type Feature } from './feature.js';

const PERSONS = ['bystander', 'zebedee-last', ...Array(8).fill('zebedee')];
const OWN = { processDefinitionId: { $in: ['check', 'claim', 'note', 'observer'] } };

const post = (server, path: string, body: object) => send(server, 'POST', path, { body, headers });
const countOf = async (server, kind: string, filter: object) =>
  (await post(server, `/${kind}/search`, { filter })).body.page?.totalItems;
const erase = (server) =>
  post(server, '/grevy/process-instances/erasure', {
    filter: { variables: [{ name: 'person', value: '"zebedee"' }] },
  });

/** The node id and the partition id of every replica that survives. */
const replicasWithout = (lost: number) =>
  [(lost + 1) % 3, (lost + 2) % 3].flatMap((nodeId) => [1, 2, 3].map((id) => [nodeId, id]));

async function stateOf(directory: string): Promise<string[]> {
  const store = CheckpointStore.open(directory);
  const rows = [];
  for (const table of store.tables)
    for (const [key, bytes] of store.scan(table)) rows.push(`${table} ${key} ${Buffer.from(bytes)}`);
  await store.close();
  return rows;
}

export const erasure: Feature = {
  name: 'an interrupted and repeated erasure leaves no value of its cases',
  settings: { CAMUNDA_PROCESSINSTANCECREATION_BUSINESSIDUNIQUENESSENABLED: 'true' },

  /** Leaves finished cases whose messages are buffered on all partitions, and were sent twice. */
  async before({ cluster }) {
    const server = cluster.broker(1);
    for (const [name, xml] of Object.entries(CLAIM_FILES)) await deployed(server, xml, name, headers);
    const scan = await uploaded(server, 'scan', {}, '?documentId=scan', headers);
    await Promise.all(
      PERSONS.map(async (person, index) => {
        const customer = `${person}-${index}`;
        const variables = { person, customer, total: 1, ...(index === 1 && { scan }) };
        const message = { messageId: customer, timeToLive: 86_400_000, variables };
        for (let times = 0; times < 2; times += 1) {
          if (index % 2 === 0)
            await post(server, '/messages/publication', {
              ...message,
              name: 'filed',
              correlationKey: index % 4 === 0 ? '' : `file-${customer}`,
              businessId: customer,
            });
          else
            await post(server, '/process-instances', {
              processDefinitionId: 'claim',
              variables,
              businessId: customer,
            });
        }
        await post(server, '/messages/publication', { ...message, name: 'paid', correlationKey: customer });
      }),
    );
    await expect
      .poll(() => countOf(server, 'process-instances', { ...OWN, state: 'COMPLETED' }), EVENTUALLY)
      .toBe(2 * PERSONS.length);
    return { scan };
  },

  /** The broker that dies is both the gateway and the coordinator of the erasure. */
  async atKill({ cluster, lost, survivor }, state) {
    const deletions = () =>
      countOf(survivor, 'batch-operations', { operationType: 'DELETE_PROCESS_INSTANCE' });
    const interrupted = erase(cluster.broker(lost)).catch(() => undefined);
    await expect.poll(deletions, { ...EVENTUALLY, interval: 5 }).toBe(1);
    return { ...state, interrupted };
  },

  async after({ cluster, lost, survivor }, { scan, interrupted }) {
    // when the caller sends the request again
    await interrupted;
    await expect.poll(async () => (await erase(survivor)).body.isComplete, EVENTUALLY).toBe(true);
    const command = ['erase', 'var.person=zebedee-last', '--yes', '--requestTimeout', '1m'];
    const env = { CAMUNDA_BASIC_AUTH_USERNAME: ADMIN.username, CAMUNDA_BASIC_AUTH_PASSWORD: ADMIN.password };
    const { stdout } = await run('grevy', [...command, '--restAddress', `http://${survivor.restAddress}`], {
      env,
    });
    expect(stdout).toContain('1 case with 1 called instance, 1 message and 1 document.');

    // then
    await expect.poll(async () => (await download(survivor, scan, headers)).status, EVENTUALLY).toBe(404);
    const remainingRows = () =>
      replicasWithout(lost)
        .flatMap(([nodeId, id]) => [...rowsOf(cluster, nodeId, id)])
        .filter((row) => row.includes('zebedee'));
    await expect.poll(remainingRows, EVENTUALLY).toEqual([]);
    expect(await countOf(survivor, 'process-instances', OWN)).toBe(2);
  },

  async atRest({ cluster, lost }) {
    const directories = replicasWithout(lost).map(([nodeId, id]) =>
      join(cluster.directory, String(nodeId), 'partitions', String(id), 'state'),
    );
    const state = (await Promise.all(directories.map(stateOf))).flat();
    expect(state.filter((row) => row.includes('zebedee'))).toEqual([]);
    expect(state.filter((row) => row.includes('bystander'))).not.toEqual([]);
  },
};
