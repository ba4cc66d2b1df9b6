// A cause selects exactly its incidents, and no masked value shows through it or through a caller.
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { startEmbeddedApi, type EmbeddedApi } from '@grevy/test-support/server/embedded-api';
import { send } from '@grevy/test-support/rest/rest-calls';

const task = (id: string) => `<sequenceFlow id="to-${id}" sourceRef="start" targetRef="${id}" />
  <serviceTask id="${id}"><extensionElements><zeebe:taskDefinition type="${id}" /></extensionElements></serviceTask>`;
const MODEL = `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" targetNamespace="test">
  <process id="child" isExecutable="true"><startEvent id="start" />${task('login')}${task('charge')}${task('mail')}</process>
  <process id="parent" isExecutable="true">
    <startEvent id="begin" /><sequenceFlow id="to-call" sourceRef="begin" targetRef="call" />
    <callActivity id="call"><extensionElements><zeebe:calledElement processId="child" /></extensionElements></callActivity>
  </process>
</definitions>`;

let api: EmbeddedApi;
let parent: string;

const get = async (path: string) => (await send(api, 'GET', path)).body;
const post = async (path: string, body: object) => (await send(api, 'POST', path, { body })).body;
const groupAt = async (elementId: string) =>
  (await get('/grevy/incidents/groups')).items.find((group) => group.elementId === elementId);
const countOf = async (operation: string, filter: object) =>
  (await post(`/grevy/process-instances/${operation}/count`, { filter })).count;

async function fail(type: string, errorMessage: string, variables = {}): Promise<void> {
  const { jobs } = await post('/jobs/activation', { type, timeout: 60_000, maxJobsToActivate: 1 });
  await send(api, 'PUT', `/element-instances/${jobs[0].processInstanceKey}/variables`, {
    body: { variables },
  });
  await post(`/jobs/${jobs[0].jobKey}/failure`, { retries: 0, errorMessage });
}

beforeAll(async () => {
  api = await startEmbeddedApi({ maskedVariables: ['password'] });
  const form = new FormData();
  form.append('resources', new Blob([MODEL]), 'model.bpmn');
  await fetch(`http://${api.restAddress}/v2/deployments`, { method: 'POST', body: form });
  parent = (await post('/process-instances', { processDefinitionId: 'parent' })).processInstanceKey;
  await fail('login', 'wrong password opensesame', { password: 'opensesame' });
  await fail('charge', 'card 4711 refused', { card: 4711 });
  await vi.waitUntil(() => groupAt('charge'), { timeout: 20_000 });
});
afterAll(() => api.stop());

it('shows the error of a called instance to its caller, without the masked values of the called one', async () => {
  const incident = { elementId: 'login', errorMessage: 'wrong password (hidden)' };
  expect(await get(`/grevy/process-instances/${parent}/waiting-reasons`)).toMatchObject({
    items: [{ reason: { incident } }],
  });
  expect(await get(`/grevy/waiting-reasons?processInstanceKeys=${parent}`)).toMatchObject({
    items: [{ place: { reason: { incident } } }],
  });
});

it('withholds the id of a cause that contains a masked value', async () => {
  expect(await groupAt('login')).toMatchObject({ cause: 'wrong password …', causeId: null });
});

it('finds instances by the type of a job that waits for a worker', async () => {
  const found = async (waitingJobType: string) =>
    (await post('/process-instances/search', { filter: { waitingJobType } })).items;
  expect(await found('mail')).toMatchObject([{ processDefinitionId: 'child' }]);
  expect(await found('charge')).toEqual([]);
});

it('counts what a batch operation would touch', async () => {
  expect(await countOf('cancellation', { state: 'ACTIVE' })).toBe(1);
  expect(await countOf('incident-resolution', { processDefinitionId: 'parent' })).toBe(2);
});

it('resolves the incidents of one cause, and not the others of the same instance', async () => {
  const filter = { incidentCauseId: (await groupAt('charge')).causeId };
  expect(await countOf('incident-resolution', filter)).toBe(1);
  await post('/process-instances/incident-resolution', { filter });
  await expect.poll(() => groupAt('charge'), { timeout: 20_000 }).toBeUndefined();
  expect(await groupAt('login')).toBeDefined();
});

it('tells the reasons of a service apart, but not the IDs and the masked values in them', async () => {
  const reasons = [
    ...[1, 2, 3].map((id) => [`Account ${id} is closed`, 'unused']),
    ...['sesame', 'swordfish'].map((password) => [`The password ${password} has expired`, password]),
    ...['sesame', 'swordfish', 'mellon', 'abracadabra'].map((password) => ['Limit exceeded', password]),
  ];
  await post('/jobs/activation', { type: 'mail', timeout: 600_000, maxJobsToActivate: 10 });
  for (const [message, password] of reasons) {
    await post('/process-instances', { processDefinitionId: 'child' });
    const sent = message === 'Limit exceeded' ? { password } : {};
    await fail('mail', `POST bank responded with 400: ${JSON.stringify({ message, ...sent })}`, { password });
  }
  const listed = async (path: string) =>
    (await get(path)).items
      .filter(({ elementId, errorMessage }) => elementId === 'mail' && errorMessage !== undefined)
      .map((each) => [each.count ?? each.activeIncidents, each.errorMessage, each.hasOneMessage]);

  for (const path of ['/grevy/incidents/groups', '/grevy/problems']) {
    await expect
      .poll(() => listed(path), { timeout: 20_000 })
      .toEqual([
        [4, expect.stringContaining('Limit exceeded'), false],
        [3, expect.stringContaining('is closed'), false],
        [2, expect.stringContaining('The password (hidden) has expired'), false],
      ]);
    expect(JSON.stringify(await get(path))).not.toMatch(/sesame|swordfish|mellon|abracadabra/);
  }
}, 60_000);
