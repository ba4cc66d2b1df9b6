// Tries every operation and gRPC call with every kind of key, in every place that takes one. The keys belong to a process
// that the caller has no right to, so nothing of that process may change or show, whatever the operation takes a key for.
import { RPC_NAMES } from '@grevy/gateway';
import { status } from '@grpc/grpc-js';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { OPERATIONS } from '../../src/operations/operations.js';
import { send } from '@grevy/test-support/rest/rest-calls';
import { caller, EVERY_PERMISSION, onAll, startAuthorizedApi } from './authorized-api.js';
import { callAll } from './grpc-calls.js';
import { requestsFor, type RouteRequest } from './route-requests.js';
import { upload, type Known } from './tenant-scene.js';

const MARKER = 'alpaca';
const PLACEHOLDER = '9000000000000009';
const WALK = { timeout: 240_000 };
const EVERYTHING = onAll(EVERY_PERMISSION, ['*']);
const ADMIN = caller('admin', EVERYTHING, [], ['red', 'blue']);

/** Each caller has an instance of the process `own`, in the tenant that is named. */
const CALLERS = [
  ['no permission', 'red', caller('nobody', {}, [], ['red'])],
  [
    'every permission on another process',
    'red',
    caller(
      'stranger',
      {
        ...onAll(EVERY_PERMISSION, ['own']),
        ...onAll(
          EVERY_PERMISSION.filter((each) => each.startsWith('USER_TASK.')),
          ['assignee', 'candidateUsers', 'candidateGroups'],
        ),
        'BATCH.CREATE': ['*'],
      },
      [],
      ['red'],
    ),
  ],
  ['every permission in another tenant', 'blue', caller('foreigner', EVERYTHING, [], ['blue'])],
] as const;

const extended = (element: string, extensions: string, content = '') =>
  `<${element} id="ID"><extensionElements>${extensions}</extensionElements>${content}</${element}>`;
const task = (type: string) => extended('serviceTask', `<zeebe:taskDefinition type="${type}" />`);
const timer = (id: string, kind: string, value: string, element: string) =>
  `<${element} id="${id}"><timerEventDefinition><${kind}>${value}</${kind}></timerEventDefinition></${element}>`;

/** All steps wait side by side. */
function modelOf(processId: string, steps: Record<string, string>, more = '') {
  const branches = Object.entries(steps).map(
    ([id, step]) =>
      `${step.replace('"ID"', `"${id}"`)}<sequenceFlow id="to-${id}" sourceRef="start" targetRef="${id}" />`,
  );
  return `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
    xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" targetNamespace="test">
    <process id="${processId}" isExecutable="true"><startEvent id="start" />${branches.join('')}${more}</process></definitions>`;
}

const OWN = { 'own.bpmn': modelOf('own', { step: task('own'), other: task('own') }) };
const GUARDED = {
  'guarded.bpmn': modelOf(
    MARKER,
    {
      step: task('waiting'),
      activated: task('activated'),
      broken: task('=missing'),
      native: extended('userTask', '<zeebe:userTask /><zeebe:assignmentDefinition assignee="anna" />'),
      'job-based': '<userTask id="ID" />',
      listened: extended(
        'userTask',
        '<zeebe:userTask /><zeebe:taskListeners><zeebe:taskListener eventType="creating" type="listener" /></zeebe:taskListeners>',
      ),
      'ad-hoc': extended('adHocSubProcess', '<zeebe:adHoc />', task('inner').replace('"ID"', '"inner"')),
      timer: timer('ID', 'timeDuration', 'P1D', 'intermediateCatchEvent'),
    },
    timer('daily', 'timeCycle', 'R/P1D', 'startEvent'),
  ),
  // The cases that delete a definition must not drain the one that the other cases use.
  'unused.bpmn': modelOf(`${MARKER}-unused`, { step: task('unused') }),
  'guarded.form': JSON.stringify({ id: MARKER, type: 'default', components: [] }),
  'guarded.rpa': JSON.stringify({ id: MARKER, script: MARKER }),
  'guarded.dmn': `<definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="${MARKER}s" name="all" namespace="test">
    <decision id="${MARKER}" name="one"><variable name="one" /><literalExpression><text>1</text></literalExpression></decision></definitions>`,
};

let server: Awaited<ReturnType<typeof startAuthorizedApi>>;
/** The keys of the guarded process, by their kind. */
let keys: Record<string, string>;
const ownKeys: Record<string, Known> = {};

async function ask(path: string, body?: object) {
  const reply = await send(server, 'POST', path, { headers: ADMIN, body });
  expect(reply.status, `${path}: ${JSON.stringify(reply.body)}`).toBeLessThan(300);
  return reply.body;
}

const first = (kind: string, filter: object) =>
  vi.waitFor(
    async () => {
      const { items } = await ask(`/${kind}/search`, { filter });
      expect(items, kind).not.toEqual([]);
      return items[0];
    },
    { timeout: 30_000 },
  );

async function visit({ method, path, body }: RouteRequest, headers: Record<string, string>) {
  const isJson = body !== undefined && !(body instanceof FormData);
  const response = await fetch(`http://${server.restAddress}/v2${path}`, {
    method,
    headers: { ...headers, ...(isJson && { 'content-type': 'application/json' }) },
    body: isJson ? JSON.stringify(body) : body,
  });
  return {
    request: `${method} ${path} ${JSON.stringify(body)}`,
    status: response.status,
    text: await response.text(),
  };
}

async function deployAndStart(files: Record<string, string>, processDefinitionId: string, tenantId: string) {
  const { text } = await visit(
    { method: 'POST', path: '/deployments', body: upload(files, tenantId) },
    ADMIN,
  );
  const variables = { note: processDefinitionId };
  const instance = await ask('/process-instances', { processDefinitionId, tenantId, variables });
  return { ...instance, deployment: JSON.parse(text) };
}

beforeAll(async () => {
  server = await startAuthorizedApi({ partitionCount: 1, settings: { multiTenancyEnabled: true } });
  for (const tenantId of ['red', 'blue']) {
    const { processInstanceKey, processDefinitionKey } = await deployAndStart(OWN, 'own', tenantId);
    ownKeys[tenantId] = { processInstanceKey, targetProcessDefinitionKey: processDefinitionKey };
  }
  const { processInstanceKey, processDefinitionKey, deployment } = await deployAndStart(
    GUARDED,
    MARKER,
    'red',
  );
  const deployed = (kind: string) => deployment.deployments.findLast((each) => each[kind])[kind];
  const of = (kind: string, elementId: string) => first(kind, { processInstanceKey, elementId });
  const { jobs } = await ask('/jobs/activation', {
    type: 'activated',
    timeout: 3_600_000,
    maxJobsToActivate: 1,
    tenantIds: ['red'],
  });
  const evaluation = await ask('/decision-definitions/evaluation', {
    decisionDefinitionId: MARKER,
    tenantId: 'red',
  });
  const { timerKey } = await ask(`/grevy/process-instances/${processInstanceKey}/timers/rescheduling`, {
    dueDate: '2099-01-01T00:00:00Z',
  });
  const ended = await ask('/process-instances', { processDefinitionId: MARKER, tenantId: 'red' });
  await ask(`/process-instances/${ended.processInstanceKey}/cancellation`);
  await first('process-instances', { state: 'TERMINATED' });
  keys = {
    'process instance': processInstanceKey,
    'ended process instance': ended.processInstanceKey,
    'process definition': processDefinitionKey,
    'unused process definition': deployed('processDefinition').processDefinitionKey,
    'element instance': (await of('element-instances', 'step')).elementInstanceKey,
    'element instance of a user task': (await of('element-instances', 'native')).elementInstanceKey,
    'ad-hoc sub-process': (await of('element-instances', 'ad-hoc')).elementInstanceKey,
    job: (await of('jobs', 'step')).jobKey,
    'activated job': jobs[0].jobKey,
    'job of a task listener': (await of('jobs', 'listened')).jobKey,
    'native user task': (await of('user-tasks', 'native')).userTaskKey,
    'job-based user task': (await of('user-tasks', 'job-based')).userTaskKey,
    incident: (await of('incidents', 'broken')).incidentKey,
    timer: timerKey,
    'start timer': (await startTimers(processDefinitionKey))[0].timerKey,
    variable: (await first('variables', { processInstanceKey })).variableKey,
    'audit log entry': (await first('audit-logs', { processInstanceKey })).auditLogKey,
    decision: evaluation.decisionDefinitionKey,
    'decision requirements': evaluation.decisionRequirementsKey,
    'decision evaluation': evaluation.decisionEvaluationKey,
    form: deployed('form').formKey,
    resource: deployed('resource').resourceKey,
    deployment: deployment.deploymentKey,
  };
  expect(Object.entries(keys).filter(([, key]) => !/^\d+$/.test(key))).toEqual([]);
});
afterAll(() => server.stop());

async function startTimers(processDefinitionKey: string) {
  const path = `/grevy/process-definitions/${processDefinitionKey}/start-timers`;
  return (await send(server, 'GET', path, { headers: ADMIN })).body.items;
}

/** All that an administrator sees of the guarded process, once the read model shows every command. */
async function guardedState() {
  await ask('/grevy/process-instances/migration-dry-run', {
    filter: { processInstanceKey: '1' },
    targetProcessDefinitionKey: '1',
  });
  const kinds = [
    'process-definitions',
    'process-instances',
    'element-instances',
    'jobs',
    'user-tasks',
    'incidents',
  ];
  const state = {};
  for (const kind of [...kinds, 'variables', 'decision-definitions', 'decision-instances']) {
    const { items } = await ask(`/${kind}/search`, { filter: { tenantId: 'red' }, page: { limit: 1000 } });
    state[kind] = items.filter(
      (each) =>
        each.processDefinitionId !== 'own' && each.processInstanceKey !== ownKeys['red'].processInstanceKey,
    );
  }
  const read = async (path: string) => (await visit({ method: 'GET', path }, ADMIN)).text;
  return {
    ...state,
    resource: await read(`/resources/${keys['resource']}`),
    startTimers: await startTimers(keys['process definition']),
    timer: (await read(`/grevy/process-instances/${keys['process instance']}/waiting-reasons`)).includes(
      '2099-01-01',
    ),
  };
}

/** A new call takes part unless it is listed here as one without a key. */
const KEYLESS_RPCS = /^(Topology|Deploy\w+|\w*Activated?Jobs|PublishMessage|BroadcastSignal)$/;
const KEYED_RPCS = RPC_NAMES.filter((name) => !KEYLESS_RPCS.test(name));

const KEY_NAMES = [
  ...[
    'processInstanceKey',
    'processInstanceKeys',
    'elementInstanceKey',
    'adHocSubProcessInstanceKey',
    'scopeKey',
  ],
  ...['jobKey', 'userTaskKey', 'incidentKey', 'timerKey', 'variableKey', 'auditLogKey', 'batchOperationKey'],
  ...['processDefinitionKey', 'targetProcessDefinitionKey', 'resourceKey', 'formKey', 'decisionKey'],
  ...['decisionDefinitionKey', 'decisionRequirementsKey', 'decisionEvaluationKey', 'entityKey'],
];

/** The key in every place at once, and then in those places that stand beside a key of the caller's own. */
function valuesWith(key: string, tenantId: string): readonly Known[] {
  const everywhere = {
    ...Object.fromEntries(KEY_NAMES.map((name) => [name, key])),
    decisionEvaluationInstanceKey: `${key}-1`,
    userTaskKeys: [key],
    ...{
      elementId: 'step',
      sourceElementId: 'step',
      targetElementId: 'step',
      elements: [{ elementId: 'inner' }],
    },
    ...{
      name: 'any',
      signalName: 'any',
      type: 'any',
      jobType: 'any',
      errorHashCode: 1,
      correlationKey: 'any',
    },
    ...{ questions: [], variables: { changed: true }, tenantId, tenantIds: [tenantId] },
  };
  const { processInstanceKey, targetProcessDefinitionKey } = ownKeys[tenantId];
  const source = { sourceType: 'byKey', sourceElementInstanceKey: key };
  return [
    everywhere,
    { ...everywhere, targetProcessDefinitionKey },
    { ...everywhere, processInstanceKey },
    { ...everywhere, processInstanceKey, terminateInstructions: [{ elementInstanceKey: key }] },
    {
      ...everywhere,
      processInstanceKey,
      activateInstructions: [{ elementId: 'step', ancestorElementInstanceKey: key }],
    },
    {
      ...everywhere,
      processInstanceKey,
      moveInstructions: [{ sourceElementInstruction: source, targetElementId: 'step' }],
    },
  ];
}

/** The requests of all operations that name a key, with `PLACEHOLDER` for it. */
function keyedRequests(tenantId: string) {
  const key = PLACEHOLDER;
  const requests = OPERATIONS.filter(({ response }) => response.contentType !== 'text/event-stream').flatMap(
    (operation) =>
      valuesWith(key, tenantId)
        .flatMap((values) =>
          requestsFor(operation, { processDefinitionId: 'own', decisionDefinitionId: 'own', ...values }),
        )
        .filter((request) => JSON.stringify(request).includes(key) && !isPlainSearch(request))
        .map((request) => ({ ...request, writes: operation.writes })),
  );
  return [...new Map(requests.map((request) => [JSON.stringify(request), request])).values()];
}

/** A filter only narrows what `permission-matrix.system.test.ts` finds empty without one. */
const isPlainSearch = ({ path, body }: RouteRequest) =>
  !/\d{16}/.test(path) && body?.['filter'] !== undefined;

describe.each(CALLERS)('a caller with %s', WALK, (_, tenantId, headers) => {
  it('changes and sees nothing over REST, with any kind of key', async () => {
    const before = await guardedState();
    const faults = [];
    const reached = new Set<number>();
    const template = JSON.stringify(keyedRequests(tenantId));
    for (const [kind, key] of Object.entries(keys)) {
      const requests = JSON.parse(template.replaceAll(PLACEHOLDER, key));
      const visits = await Promise.all(requests.map((request) => visit(request, headers)));
      for (const [index, each] of visits.entries()) {
        reached.add(each.status);
        const isDone = requests[index].writes && each.status < 300;
        // A refusal names the resource that the caller would need a permission for.
        const tells = each.text.includes(MARKER) && (each.status !== 403 || tenantId === 'blue');
        if (isDone || tells || each.status >= 500) faults.push({ kind, ...each });
      }
    }
    expect(faults).toEqual([]);
    expect(reached).toContain(tenantId === 'blue' ? 404 : 403);
    expect(await guardedState()).toEqual(before);
  });

  it('changes nothing over gRPC, with any kind of key', async () => {
    const before = await guardedState();
    const faults = [];
    for (const [kind, key] of Object.entries(keys)) {
      const [everywhere] = valuesWith(key, tenantId);
      const calls = [
        ...(await callAll(server.gatewayAddress, () => headers, everywhere, KEYED_RPCS)),
        ...(await callAll(
          server.gatewayAddress,
          () => headers,
          { ...everywhere, processInstanceKey: ownKeys[tenantId].processInstanceKey },
          ['ModifyProcessInstance', 'MigrateProcessInstance'],
        )),
      ];
      const isFault = ({ code }) => code === status.OK || code === status.INTERNAL || code === status.UNKNOWN;
      faults.push(...calls.filter(isFault).map((each) => ({ kind, ...each })));
    }
    expect(faults).toEqual([]);
    expect(await guardedState()).toEqual(before);
  });
});
