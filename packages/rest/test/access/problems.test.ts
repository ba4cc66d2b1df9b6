// The list of problems for callers with few rights, and with a masked variable.
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { oneStepProcess, STEPS } from '@grevy/test-support/server/alerted-processes';
import { ADMIN, caller, startAuthorizedApi } from './authorized-api.js';

const READER = caller('rita', { 'PROCESS_DEFINITION.READ_PROCESS_INSTANCE': ['order'] });

let server: Awaited<ReturnType<typeof startAuthorizedApi>>;

const post = async (path: string, body: object) =>
  (await send(server, 'POST', path, { headers: ADMIN, body })).body;
const problemsOf = async (headers) => (await send(server, 'GET', '/grevy/problems', { headers })).body;

async function fail(processDefinitionId: string, errorMessage: string, retries = 0): Promise<void> {
  await post('/process-instances', { processDefinitionId, variables: { type: 'charge', surname: 'Okafor' } });
  const { jobs } = await post('/jobs/activation', { type: 'charge', timeout: 600_000, maxJobsToActivate: 1 });
  await post(`/jobs/${jobs[0].jobKey}/failure`, { retries, retryBackOff: 600_000, errorMessage });
}

beforeAll(async () => {
  server = await startAuthorizedApi({
    partitionCount: 3,
    maskedVariables: ['surname'],
    isClockAdjustable: true,
  });
  for (const id of ['order', 'other']) await deployed(server, oneStepProcess(id, STEPS.job), 'a.bpmn', ADMIN);
  await fail('other', 'Declined');
  for (const message of ['Okafor is unknown', 'Okafor is unknown', 'No card of customer "Okafor"'])
    await fail('order', message);
  for (const message of [...Array(5).fill('Okafor got status 503'), 'Rare']) await fail('order', message, 1);
  await send(server, 'PUT', '/clock', { headers: ADMIN, body: { timestamp: Date.now() + 20_000 } });
  await vi.waitFor(
    async () => expect((await problemsOf(ADMIN)).items.map(({ count }) => count)).toEqual([2, 1, 1, 6]),
    20_000,
  );
}, 60_000);
afterAll(() => server.stop());

it('lists and counts only the readable processes, with neither a masked value nor its hash', async () => {
  const { items, totals, unchecked } = await problemsOf(READER);
  expect(items).toMatchObject([
    { kind: 'incidents', errorMessage: '(hidden) is unknown' },
    { kind: 'incidents', errorMessage: 'No card of customer "(hidden)"', causeId: expect.any(String) },
    { kind: 'failing-jobs', errorMessage: '(hidden) got status 503' },
  ]);
  expect(JSON.stringify(items[0])).not.toMatch(/cause|"key"/);
  expect(totals[0]).toEqual({ kind: 'incidents', problems: 2, count: 3 });
  expect(unchecked).toEqual([]);
});

it('gives no all-clear to a caller who may read nothing', async () => {
  const { items, totals, unchecked } = await problemsOf(caller('nils', {}));
  expect(items).toEqual([]);
  expect(unchecked).toEqual(
    totals
      .filter(({ kind }) => kind !== 'server')
      .map(({ kind }) => ({ kind, reason: expect.stringContaining('READ_PROCESS_INSTANCE') })),
  );
});

it('says that the server has a problem, but tells the details only to those who may read the system', async () => {
  const disk = { freeBytes: 1, neededBytes: 2 };
  const full = await server.startOtherGateway({
    replace: ({ state }) => ({
      state: {
        ...state,
        brokers: async () => (await state.brokers()).map((report) => ({ ...report, disk })),
      },
    }),
  });
  const listOf = async (headers) => (await send(full, 'GET', '/grevy/problems', { headers })).body;
  expect((await listOf(ADMIN)).items.at(-1)).toMatchObject({ kind: 'server', reason: 'DISK_FULL' });
  const list = await listOf(READER);
  expect(list.unchecked).toEqual([{ kind: 'server', reason: expect.stringContaining('has a problem') }]);
  expect(JSON.stringify(list)).not.toMatch(/disk/i);
});
