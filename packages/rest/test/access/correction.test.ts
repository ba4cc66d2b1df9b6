// Who may correct the variables of an incident, and what the history says about it (spec 13 §9.7).
import { afterAll, beforeAll, expect, it } from 'vitest';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { ADMIN, caller, startAuthorizedApi } from './authorized-api.js';

const OPERATOR = caller('olga', { 'PROCESS_DEFINITION.UPDATE_PROCESS_INSTANCE': ['payout'] });
const MODEL = `process payout
  start: startEvent
  pay: serviceTask type=pay in.iban="=payee.iban"
  f: start -> pay
process claim
  begin: startEvent
  call: callActivity calls=payout in.name="=payee.name"
  g: begin -> call`;

let server: Awaited<ReturnType<typeof startAuthorizedApi>>;
beforeAll(async () => {
  server = await startAuthorizedApi({ partitionCount: 3 });
  await deployed(server, modelToXml(MODEL), 'payout.bpmn', ADMIN);
}, 60_000);
afterAll(() => server.stop());

const post = (path: string, body: object, headers = ADMIN) => send(server, 'POST', path, { headers, body });
const search = async (kind: string, filter: object) => (await post(`/${kind}/search`, { filter })).body.items;

async function failed(processDefinitionId: string) {
  await post('/process-instances', { processDefinitionId, variables: { payee: { iban: 'old' } } });
  const [{ jobKey }] = (
    await post('/jobs/activation', { type: 'pay', timeout: 600_000, maxJobsToActivate: 1 })
  ).body.jobs;
  await post(`/jobs/${jobKey}/failure`, { retries: 0 });
  await expect.poll(() => search('incidents', { jobKey })).toHaveLength(1);
  const [{ incidentKey }] = await search('incidents', { jobKey });
  return (headers, body = { variables: { payee: { iban: 'new' } } }) =>
    post(`/grevy/incidents/${incidentKey}/correction`, body, headers);
}

it(
  'needs the permission on the process, and audits the variable and its copy',
  { tags: 'long' },
  async () => {
    const correct = await failed('payout');
    expect(
      (await correct(caller('carl', { 'PROCESS_DEFINITION.UPDATE_PROCESS_INSTANCE': ['claim'] }))).status,
    ).toBe(403);
    expect((await correct(OPERATOR)).status).toBe(204);
    const audited = async () =>
      (await search('audit-logs', { actorId: 'olga' }))
        .map((entry) => `${entry.processDefinitionId} ${entry.entityDescription}`)
        .sort();
    await expect.poll(audited).toEqual(['payout iban', 'payout payee']);
  },
);

it('evaluates nothing in a calling process that the sender may not change', async () => {
  const correct = await failed('claim');
  const request = { variables: { payee: { iban: 'new' } }, reportResult: true };
  expect((await correct(OPERATOR, request)).body.kept).toMatchObject([
    { kind: 'CALLER', name: 'payee', elementId: 'payout' },
  ]);
});

it('names the lost fields only to a caller who may read them', async () => {
  const lostFor = async (headers) => {
    const correct = await failed('payout');
    const { body } = await correct(headers, { variables: { payee: {}, iban: 'new' }, reportChanges: true });
    return body.changes[0];
  };
  expect(await lostFor(OPERATOR)).toMatchObject({ lostFields: [], hasMoreLostFields: true });
  expect(await lostFor(ADMIN)).toMatchObject({ lostFields: ['iban'], hasMoreLostFields: false });
});

it('checks many cases in one request, which needs the permission for each of them', async () => {
  await failed('payout');
  await failed('payout');
  const incidents = (await search('incidents', { processDefinitionId: 'payout', state: 'ACTIVE' })).slice(-2);
  const variables = { payee: { iban: 'changed' } };
  const path = `/element-instances/${incidents[1].processInstanceKey}/variables`;
  await send(server, 'PUT', path, { headers: ADMIN, body: { variables } });
  const cases = incidents.map(({ incidentKey }) => ({ incidentKey }));
  const alone = [];
  for (const { incidentKey } of cases)
    alone.push((await post(`/grevy/incidents/${incidentKey}/correction/dry-run`, {})).body.kept);
  const check = (headers) => post('/grevy/incidents/correction/dry-run', { cases }, headers);

  expect(alone[1]).toMatchObject([{ name: 'iban' }]);
  expect((await check(ADMIN)).body.items.map(({ kept }) => kept)).toEqual(alone);
  const stranger = caller('carl', { 'PROCESS_DEFINITION.UPDATE_PROCESS_INSTANCE': ['other'] });
  expect((await check(stranger)).status).toBe(403);
});
