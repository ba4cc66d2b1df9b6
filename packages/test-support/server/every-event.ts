// Instances with every kind of event that can happen without a gap in the history, and the commands that read them. Every name
// in the model has a line break, as the Modeler makes them, and every other text of a user tries to fake a line of output.
import { until } from '../waiting/until.js';

export const FAKED = 'x\nFAKED';
const FAKED_FEEL = '=&quot;x\\nFAKED&quot;';
const INPUT = '<zeebe:ioMapping><zeebe:input source="=2" target="two"/></zeebe:ioMapping>';

const named = (id: string) => `id="${id}" name="The&#10;${id}"`;
const flow = (from: string, to: string) =>
  `<sequenceFlow id="${from}-${to}" sourceRef="${from}" targetRef="${to}"/>`;
const extension = (xml: string) => `<extensionElements>${xml}</extensionElements>`;
const throwing = (id: string, definition: string) => `
  <subProcess ${named(id)}>
    <startEvent id="${id}Start"/><endEvent ${named(`${id}End`)}>${definition}</endEvent>${flow(`${id}Start`, `${id}End`)}
  </subProcess>
  <boundaryEvent ${named(`${id}Caught`)} attachedToRef="${id}">${definition}</boundaryEvent>`;

const modelOf = (versionTag: string) => `
<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" id="d" targetNamespace="t">
  <message id="paid" name="paid">${extension('<zeebe:subscription correlationKey="=id"/>')}</message>
  <error id="error" errorCode="x&#10;FAKED"/><escalation id="escalation" escalationCode="late"/>
  <process ${named('claim')} isExecutable="true">
    ${extension(`<zeebe:versionTag value="${versionTag}&#10;FAKED"/>`)}
    <startEvent ${named('start')}/><parallelGateway id="fork"/>${flow('start', 'fork')}
    <serviceTask ${named('pay')}>${extension(`<zeebe:taskDefinition type="${FAKED_FEEL}"/>${INPUT}`)}</serviceTask>
    <boundaryEvent ${named('declined')} attachedToRef="pay"><errorEventDefinition errorRef="error"/></boundaryEvent>
    <userTask ${named('review')}>${extension(`<zeebe:userTask/><zeebe:assignmentDefinition assignee="${FAKED_FEEL}"/>
      <zeebe:taskListeners><zeebe:taskListener eventType="completing" type="listen"/><zeebe:taskListener eventType="canceling" type="listen"/></zeebe:taskListeners>`)}
    </userTask>
    <intermediateCatchEvent ${named('wait')}><messageEventDefinition messageRef="paid"/></intermediateCatchEvent>
    <scriptTask ${named('sum')}>${extension('<zeebe:script expression="=1" resultVariable="sum"/>')}</scriptTask>
    ${throwing('fail', '<errorEventDefinition errorRef="error"/>')}
    ${throwing('escalate', '<escalationEventDefinition escalationRef="escalation"/>')}
    ${['pay', 'review', 'wait', 'sum', 'fail', 'escalate'].map((id) => flow('fork', id)).join('')}
    <endEvent ${named('end')}/>${flow('review', 'end')}
  </process>
</definitions>`;

/** @returns the keys of a completed instance, of a canceled one, of one with an incident, and of one that is being canceled */
export async function fillWithEveryEvent(restAddress: string): Promise<readonly string[]> {
  const send = async (method: string, path: string, body?: object) => {
    const isForm = body instanceof FormData;
    const response = await fetch(`http://${restAddress}/v2${path}`, {
      method,
      ...(body && { body: isForm ? body : JSON.stringify(body) }),
      headers: isForm ? {} : { 'content-type': 'application/json' },
    });
    const text = await response.text();
    if (!response.ok) throw new Error(`${method} ${path}: ${text}`);
    return JSON.parse(text || '{}');
  };
  const post = (path: string, body: object = {}) => send('POST', path, body);
  const first = async (kind: string, filter: object) => {
    let found;
    await until(async () => ([found] = (await post(`/${kind}/search`, { filter })).items).length > 0, kind);
    return found;
  };
  const deploy = async (versionTag: string) => {
    const form = new FormData();
    form.append('resources', new Blob([modelOf(versionTag)]), 'claim.bpmn');
    return (await post('/deployments', form)).deployments[0].processDefinition.processDefinitionKey;
  };
  const start = async (id: string): Promise<string> => {
    const variables = { id: `${id}${FAKED}`, [FAKED]: FAKED };
    return (await post('/process-instances', { processDefinitionId: 'claim', variables })).processInstanceKey;
  };
  const activate = async (type: string, timeout = 600_000) => {
    const request = { type, worker: FAKED, timeout, maxJobsToActivate: 1, requestTimeout: 20_000 };
    return `/jobs/${(await post('/jobs/activation', request)).jobs[0].jobKey}`;
  };
  const failure = { retries: 0, errorMessage: FAKED };

  await deploy('one');
  await post('/groups', { groupId: 'clerks', name: FAKED, description: FAKED });
  await post('/users', { username: 'ann', name: FAKED, password: 'a long password' });
  const completed = await start('a');
  await activate(FAKED, 1);
  await post(`${await activate(FAKED)}/failure`, { ...failure, retries: 1, retryBackOff: 600_000 });
  await post('/grevy/jobs/retry-now', { processInstanceKey: completed });
  const job = await activate(FAKED);
  await post(`${job}/failure`, failure);
  const { incidentKey } = await first('incidents', { processInstanceKey: completed });
  await send('PATCH', job, { changeset: { retries: 2 } });
  await post(`/incidents/${incidentKey}/resolution`);
  await send('PATCH', job, { changeset: { priority: 5 } });
  await post(`${await activate(FAKED)}/completion`, { variables: { paid: FAKED } });
  // The second message comes too late.
  for (const messageId of ['1', '2'])
    await post('/messages/publication', { name: 'paid', correlationKey: `a${FAKED}`, messageId });
  await send('PUT', `/element-instances/${completed}/variables`, { variables: { [FAKED]: 1 } });
  const task = `/user-tasks/${(await first('user-tasks', { processInstanceKey: completed })).userTaskKey}`;
  await send('DELETE', `${task}/assignee`);
  await post(`/grevy${task}/group-assignment`, { groupId: 'clerks' });
  await post(`${task}/assignment`, { assignee: FAKED });
  await send('PATCH', task, { changeset: { priority: 70 } });
  const denied = post(`${task}/completion`).catch(() => undefined);
  await post(`${await activate('listen')}/completion`, {
    result: { type: 'userTask', denied: true, deniedReason: FAKED },
  });
  await denied;
  await Promise.all([
    post(`${task}/completion`),
    activate('listen').then((each) => post(`${each}/completion`)),
  ]);

  const canceled = await start('b');
  const instance = `/process-instances/${canceled}`;
  await post(`${instance}/business-id-assignment`, { businessId: FAKED });
  await post(`${instance}/modification`, { activateInstructions: [{ elementId: 'sum' }] });
  await post(`${instance}/migration`, {
    targetProcessDefinitionKey: await deploy('two'),
    mappingInstructions: ['pay', 'review', 'wait'].map((id) => ({
      sourceElementId: id,
      targetElementId: id,
    })),
  });
  await post(`${instance}/suspension`);
  await post(`${instance}/resumption`);
  await post(`${await activate(FAKED)}/error`, { errorCode: FAKED });
  await post(`${instance}/cancellation`);
  await post(`${await activate('listen')}/completion`);

  const waiting = await start('c');
  await post(`${await activate(FAKED)}/failure`, failure);
  await post('/messages/publication', { name: 'paid', correlationKey: `C${FAKED}` });
  const canceling = await start('d');
  await post(`/process-instances/${canceling}/cancellation`);
  await start('e');
  await first('incidents', { processInstanceKey: waiting });
  return [completed, canceled, waiting, canceling];
}

/** The commands that only read, and that 1.5 has too. All take `--json`. */
export const readingCommands = (keys: readonly string[]): readonly string[] => [
  ...keys.flatMap((key) => [`instance ${key}`, `instance ${key} --all-steps`]),
  ...keys.slice(0, 3).map((key) => `wait ${key}`),
  ...[
    'status',
    'problems',
    'processes',
    'processes claim',
    'instances',
    'instances contains:faked --columns id',
  ],
  ...[
    'incidents',
    'incidents --by-cause',
    'incidents --trace',
    'jobs',
    'job-types',
    'job-policy list',
    'tasks',
  ],
  ...['messages', 'audit', 'audit --failed', 'secrets', `timers ${keys.at(-1)}`, 'schedules', 'documents'],
  ...[
    'user list',
    'user show ann',
    'group list',
    'group show clerks',
    'group members clerks',
    'role list',
    'role show admin',
  ],
  ...['tenant list', 'mapping-rule list', 'authorization list', 'import status'],
  ...['cancel claim', 'retry claim', 'suspend claim', 'migrate claim', `erase ${keys[0]}`].map(
    (line) => `${line} --dry-run`,
  ),
];
