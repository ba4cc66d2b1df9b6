// Variables whose names are masked: nobody reads their values, and nobody finds them out by searching.
import { afterAll, beforeAll, expect, it } from 'vitest';
import { startServer, type RunningServer } from '@grevy/test-support/server/running-server';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';

const MASKED = '"(hidden)"';
const PROCESS = `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
    xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" targetNamespace="t">
  <process id="payment" isExecutable="true">
    <startEvent id="start" /><sequenceFlow id="f" sourceRef="start" targetRef="pay" />
    <serviceTask id="pay"><extensionElements><zeebe:taskDefinition type="pay" /></extensionElements></serviceTask>
  </process>
</definitions>`;

let server: RunningServer;
let instance: string;

const post = async (path: string, body: object) =>
  (await send(server, 'POST', path, { body })) as RestResponse;
interface RestResponse {
  readonly status: number;
  readonly body: { readonly items: readonly Variable[]; readonly detail: string };
}
interface Variable {
  readonly name: string;
  readonly value: string;
  readonly variableKey: string;
}

beforeAll(async () => {
  server = await startServer(['--ephemeral'], { GREVY_REST_MASKEDVARIABLES: 'iban,*password*' });
  await deployed(server, PROCESS);
  const variables = { iban: 'DE02', dbPassword: 'secret', total: 10 };
  const started = await send(server, 'POST', '/process-instances', {
    body: { processDefinitionId: 'payment', variables },
  });
  instance = (started.body as { processInstanceKey: string }).processInstanceKey;
});
afterAll(async () => void (await server.stop()));

it('shows no masked value, wherever variables are read', async () => {
  const { items } = (await post('/variables/search', { sort: [{ field: 'name' }] })).body;
  expect(items.map(({ name, value }) => [name, value])).toEqual([
    ['dbPassword', MASKED],
    ['iban', MASKED],
    ['total', '10'],
  ]);
  const key = items[1]?.variableKey;
  const changes = { items: [{ value: MASKED }] };
  expect(await send(server, 'GET', `/variables/${key}`)).toMatchObject({ body: { value: MASKED } });
  expect(await send(server, 'GET', `/grevy/variables/${key}/changes`)).toMatchObject({ body: changes });
  const moment = await send(server, 'GET', `/grevy/process-instances/${instance}/moment?position=999999`);
  expect(JSON.stringify(moment.body)).not.toMatch(/DE02|secret/);
});

it('tells nothing about masked values by what a search finds', async () => {
  const byInstance = { filter: { variables: [{ name: 'IBAN', value: '"DE02"' }] } };
  const refused = [
    await post('/process-instances/search', byInstance),
    await post('/variables/search', { filter: { value: '"DE02"' } }),
    await post('/variables/search', { filter: { name: 'iban', value: { $like: '"D*' } } }),
    await post('/variables/search', { sort: [{ field: 'value' }] }),
  ];
  expect(refused.map(({ status }) => status)).toEqual([400, 400, 400, 400]);
  expect(refused[0]?.body.detail).toContain('The variable IBAN is masked');
  expect(await post('/variables/search', { filter: { name: 'total', value: '10' } })).toMatchObject({
    body: { items: [{ name: 'total', value: '10' }] },
  });
});

it('ends no instance that was chosen by a masked value', async () => {
  const filter = { variables: [{ name: 'iban', value: '"DE02"' }] };
  const begun = await send(server, 'POST', '/process-instances/cancellation', { body: { filter } });
  expect(begun).toMatchObject({ status: 400, body: { detail: expect.stringContaining('iban is masked') } });
  expect(await send(server, 'GET', `/process-instances/${instance}`)).toMatchObject({
    body: { state: 'ACTIVE' },
  });
});

it('gives workers what they need', async () => {
  const job = { type: 'pay', timeout: 60_000, maxJobsToActivate: 1 };
  expect(await post('/jobs/activation', job)).toMatchObject({
    body: { jobs: [{ variables: { iban: 'DE02', dbPassword: 'secret' } }] },
  });
});
