// One caller's heavy requests neither block nor end a server with a small heap (ADR 273).
import { request } from 'node:http';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { BAD_REQUESTS } from '../../bench/neighbour/bad-requests.mjs';
import { canInstallNode, NODE_VERSIONS, nodeProgram } from '@grevy/test-support/processes/node-programs';
import { startProgram } from '@grevy/test-support/processes/run-program';
import { send } from '@grevy/test-support/rest/rest-calls';
import { FREE_PORTS, type RunningServer, whenReady } from '@grevy/test-support/server/running-server';

const [LIKE, MASKED, DOTS, , SEARCH_TEXT] = BAD_REQUESTS;

function start(node?: string): Promise<RunningServer> {
  const env = { NODE_OPTIONS: '--max-old-space-size=256', GREVY_REST_MASKEDVARIABLES: 'secret' };
  return whenReady(startProgram('grevy', ['start', '--ephemeral', ...FREE_PORTS], env, undefined, node));
}

it.skipIf(!canInstallNode).each(NODE_VERSIONS)(
  'on Node.js %s, searches pass a slow one, which a shutdown interrupts',
  async (version) => {
    const server = await start(await nodeProgram(version));
    onTestFinished(() => server.stop('SIGKILL'));
    const search = ($like: string) =>
      send(server, 'POST', '/process-instances/search', {
        body: { filter: { values: [{ path: 'essay', value: { $like } }] } },
      });
    expect(await LIKE.run(`http://${server.restAddress}`)).toBe('20 kB: 400, 16 kB: 200');

    const slow = search(`*${'a?'.repeat(8_000)}x*`).catch(() => 'disconnected');
    for (let count = 0; count < 3; count++)
      expect(await Promise.race([slow, search('*aa')])).toMatchObject({ body: { page: { totalItems: 1 } } });

    expect(await server.stop()).toBe(0);
  },
);

describe('with a heap of 256 MB', () => {
  let server: RunningServer;
  beforeAll(async () => void (server = await start()));
  afterAll(() => server.stop('SIGKILL'));
  const post = (path: string, body: unknown) => send(server, 'POST', path, { body });

  /** The status of a request whose response is never read. */
  const statusOfUnread = (path: string, body: object) =>
    new Promise((resolve, reject) => {
      const sent = request(`http://${server.restAddress}/v2${path}`, { method: 'POST' }, ({ statusCode }) =>
        resolve(statusCode),
      );
      onTestFinished(() => void sent.destroy());
      sent.on('error', reject).end(JSON.stringify(body));
    });

  it.each([
    { ...MASKED, statuses: 'variables: 200, tasks: 200' },
    { ...DOTS, statuses: 'export: 400, filter: 400' },
    { ...SEARCH_TEXT, statuses: 'search: 400' },
  ])('$name gets $statuses', async ({ run, statuses }) => {
    expect(await run(`http://${server.restAddress}`)).toBe(statuses);
  });

  it('hides the texts of an instance that is too large to be masked, and shows those of the others', async () => {
    const create = async (note: string) =>
      (await post('/process-instances', { processDefinitionId: 'bad-requests', variables: { note } })).body;
    const [large] = [await create('large'), await create('small')];
    for (let count = 0; count < 45; count++) {
      const body = { variables: { [`page${count}`]: 'x'.repeat(1_000_000) } };
      await send(server, 'PUT', `/element-instances/${large.processInstanceKey}/variables`, { body });
    }

    await expect
      .poll(
        async () =>
          (await post('/variables/search', { filter: { name: 'note' } })).body.items?.map(
            ({ value }) => value,
          ),
        { timeout: 120_000 },
      )
      .toEqual(['"(hidden)"', '"small"']);
  });

  it('rejects large long polls beyond the share of their caller, and still serves small requests', async () => {
    const fetchVariable = Array(60).fill('v'.repeat(60_000));
    const poll = { type: 'none', timeout: 1, maxJobsToActivate: 1, requestTimeout: 120_000, fetchVariable };

    expect(
      await Promise.race(Array.from({ length: 8 }, () => statusOfUnread('/jobs/activation', poll))),
    ).toBe(503);
    expect((await post('/jobs/search', {})).status).toBe(200);
  });

  it('limits the bytes of one result, and of the results that a caller does not read', async () => {
    const path = '/variables/search?truncateValues=false';
    const scans = (limit: number) => ({ filter: { name: 'scan' }, page: { limit } });
    const creation = { processDefinitionId: 'bad-requests', variables: { scan: 'x'.repeat(1_000_000) } };
    for (let count = 0; count < 65; count++) await post('/process-instances', creation);

    await expect
      .poll(async () => (await post(path, scans(100))).body.detail, { timeout: 120_000 })
      .toMatch(/needs more than \d+ MB/);
    const statuses = [];
    for (let count = 0; count < 5; count++) statuses.push(await statusOfUnread(path, scans(30)));
    expect(statuses).toEqual([200, 200, 200, 200, 503]);
    expect((await post('/variables/search', scans(5))).body.items).toHaveLength(5);
  });
});
