// Called instances have the name of their root for those who may see it, and a search can list each case once.
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { spellingsRequestOf } from '@grevy/api/search';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { ADMIN, caller, startAuthorizedApi } from './authorized-api.js';

const MODELS = `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" id="d" targetNamespace="d">
  <process id="order" isExecutable="true">
    <startEvent id="start" /><sequenceFlow id="f1" sourceRef="start" targetRef="call" />
    <callActivity id="call">
      <extensionElements>
        <zeebe:calledElement processId="picking" propagateAllParentVariables="false" />
        <zeebe:ioMapping><zeebe:input source="=item" target="itemId" /><zeebe:input source="=town" target="place" /></zeebe:ioMapping>
      </extensionElements>
      <multiInstanceLoopCharacteristics><extensionElements>
        <zeebe:loopCharacteristics inputCollection="=items" inputElement="item" />
      </extensionElements></multiInstanceLoopCharacteristics>
    </callActivity>
  </process>
  <process id="picking" isExecutable="true">
    <startEvent id="begin" /><sequenceFlow id="f2" sourceRef="begin" targetRef="pick" />
    <userTask id="pick"><extensionElements><zeebe:userTask /><zeebe:assignmentDefinition assignee="clerk" /></extensionElements></userTask>
  </process>
</definitions>`;
const READ_INSTANCES = 'PROCESS_DEFINITION.READ_PROCESS_INSTANCE';
const READ_TASKS = 'PROCESS_DEFINITION.READ_USER_TASK';

let api;
const post = async (headers, path, body) => (await send(api, 'POST', path, { headers, body })).body;
const list = (body, headers = ADMIN) => post(headers, '/grevy/process-instances/search', body);
const namesIn = ({ items }) => items.map(({ caseName }) => caseName).sort();
const tasks = async (headers, search = '') =>
  namesIn(await post(headers, '/grevy/inbox/search', { view: 'all', username: 'clerk', search }));

beforeAll(async () => {
  api = await startAuthorizedApi({ maskedVariables: ['secret'] });
  await deployed(api, MODELS, 'order.bpmn', ADMIN);
  for (const variables of [
    { taskContextDisplayName: 'Jörg Müller', items: ['sofa', 'lamp'], town: 'Ulm', phone: '01 23 45 67 89' },
    { taskContextDisplayName: 'Eva Mueller', items: ['desk'], town: 'Ulm' },
    {
      taskContextDisplayName: 'Of top-secret',
      secret: 'top-secret',
      orderId: 'A-3',
      items: ['bed'],
      town: 'Hof',
    },
  ])
    await post(ADMIN, '/process-instances', { processDefinitionId: 'order', variables });
  await vi.waitFor(async () => expect(await tasks(ADMIN)).toHaveLength(4), 20_000);
});
afterAll(() => api.stop());

it('names a called instance and its task after the root, and finds them by both names', async () => {
  expect(await tasks(ADMIN)).toEqual(['A-3', 'Eva Mueller', 'Jörg Müller', 'Jörg Müller']);
  expect(await tasks(ADMIN, 'joerg sofa')).toEqual(['Jörg Müller']);
  expect(namesIn(await list({ caseName: 'jorg' }))).toEqual(Array(3).fill('Jörg Müller'));
});

it('finds nothing by a masked value of the root', async () => {
  expect(await tasks(ADMIN, 'top-s')).toEqual([]);
  expect((await list({ caseName: 'top-s' })).items).toEqual([]);
});

it.each([{ 'USER_TASK.READ': ['assignee'] }, { [READ_TASKS]: ['picking'] }])(
  'lets a clerk with %j find a task by the name of the root',
  async (grants) => {
    const clerk = caller('clerk', grants);
    expect([await tasks(clerk, 'desk'), await tasks(clerk, 'eva')]).toEqual([
      ['Eva Mueller'],
      ['Eva Mueller'],
    ]);
  },
);

it('keeps the name of the root from a reader of the called process', async () => {
  const reader = caller('reader', { [READ_INSTANCES]: ['picking'] });
  expect(namesIn(await list({}, reader))).toEqual(['bed', 'desk', 'lamp', 'sofa']);
  expect((await list({ caseName: 'eva' }, reader)).items).toEqual([]);
});

it.each([
  ['müller', ['Eva Mueller', 'Jörg Müller']],
  ['mueller', ['Eva Mueller', 'Jörg Müller']],
  ['muller', ['Jörg Müller']],
  ['0123456789', ['01 23 45 67 89']],
  ['(01)23-45', ['01 23 45 67 89']],
  ['a3', ['A-3']],
])('finds the values with %s', async (contains, texts) => {
  const { valueSearch } = await list({ contains });
  expect(valueSearch.matches.map(({ text }) => text).sort()).toEqual(texts);
});

it('offers only visible processes for an ID in other capitals', async () => {
  const reader = caller('reader', { 'PROCESS_DEFINITION.READ_PROCESS_DEFINITION': ['picking'] });
  const candidates = async (typed) =>
    (await post(reader, '/process-definitions/search', spellingsRequestOf(typed))).items;
  expect(await candidates('Picking')).toMatchObject([{ processDefinitionId: 'picking' }]);
  expect(await candidates('Order')).toEqual([]);
});

const value = (text) => ({ filter: { values: [{ value: text }] } });

it.each([[{ caseName: 'müller' }], [{ contains: 'ulm' }], [value('Ulm')]])(
  'lists each case once for %j, on all pages, and gives only the listed keys for a change',
  async (search) => {
    const roots = await list({ ...search, filter: { ...search.filter, processDefinitionId: 'order' } });
    const once = await list({ ...search, isOnePerCase: true, page: { limit: 1 } });
    expect(once).toMatchObject({ page: { totalItems: 2 }, omittedInstances: 3 });
    expect(once.caseSearch.processInstanceKeys.sort()).toEqual(
      roots.items.map(({ processInstanceKey }) => processInstanceKey).sort(),
    );
    expect((await list(search)).items).toHaveLength(5);
  },
);

it('lets one called instance stand for a case whose root is no match, unless its process is searched', async () => {
  const filter = { processDefinitionId: 'picking' };
  expect(namesIn(await list({ contains: 'ulm', filter, isOnePerCase: true }))).toEqual([
    'Eva Mueller',
    'Jörg Müller',
  ]);
  expect(await list({ ...value('picking'), isOnePerCase: true })).toMatchObject({
    page: { totalItems: 4 },
    caseSearch: null,
  });
});
