// What one tenant has: something of every kind that the API shows, with a marker in all that is its own.
import { expect, vi } from 'vitest';
import { send } from '@grevy/test-support/rest/rest-calls';

export interface Tenant {
  readonly tenantId: string;
  /** Stands in its names, ids, values and messages. */
  readonly marker: string;
  /** The value of its variable `iban`, which some APIs mask. */
  readonly secret: string;
  readonly headers: Record<string, string>;
}

/** Values for the parameters and properties of requests, by their names. */
export type Known = Readonly<Record<string, unknown>>;

/** Parsed JSON, of which the scene picks single fields. */
interface RestResponse {
  readonly [name: string]: RestResponse;
}

const BPMN = `xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0"
  targetNamespace="test"`;

const task = (id: string, type: string, more = '') =>
  `<serviceTask id="${id}" name="${id}"><extensionElements>
    <zeebe:taskDefinition type="${type}" ${more} />
    <zeebe:ioMapping><zeebe:input source="=iban" target="account" /></zeebe:ioMapping>
  </extensionElements></serviceTask>`;

const catchEvent = (id: string, message: string) =>
  `<intermediateCatchEvent id="${id}"><messageEventDefinition messageRef="${message}" /></intermediateCatchEvent>`;

const message = (name: string) =>
  `<message id="${name}" name="${name}"><extensionElements>
    <zeebe:subscription correlationKey="=iban" /></extensionElements></message>`;

const flow = (source: string, target: string) =>
  `<sequenceFlow id="${source}-to-${target}" sourceRef="${source}" targetRef="${target}" />`;

export const quickProcess = (id: string, marker: string) =>
  `<definitions ${BPMN}><process id="${id}" name="${marker}" isExecutable="true">
    <startEvent id="${marker}-only" /></process></definitions>`;

/** Tenants use the same ids for processes, decisions, forms, messages and jobs, which must not mix them up. */
function resourcesOf(marker: string): Record<string, string> {
  const branches = ['pay', 'approve', 'paid', 'rate', 'call', 'broken', 'idle'].map(
    (name) => `${marker}-${name}`,
  );
  const form = '<zeebe:formDefinition formId="details" />';
  return {
    'order.bpmn': `<definitions ${BPMN}>${message('paid')}${message('shipped')}
      <process id="order" name="${marker} order" isExecutable="true">
        <startEvent id="start"><extensionElements>${form}</extensionElements></startEvent>
        <parallelGateway id="fork" />${flow('start', 'fork')}${branches.map((id) => flow('fork', id)).join('')}
        ${task(`${marker}-pay`, 'pay')}${task(`${marker}-idle`, 'idle')}${task(`${marker}-broken`, 'pay', 'retries="=iban"')}
        <userTask id="${marker}-approve"><extensionElements>
          ${form}<zeebe:assignmentDefinition assignee="=iban" candidateUsers="=[iban]" candidateGroups="${marker}-clerks" />
        </extensionElements></userTask>
        ${catchEvent(`${marker}-paid`, 'paid')}${catchEvent(`${marker}-shipped`, 'shipped')}
        ${flow(`${marker}-paid`, `${marker}-shipped`)}
        <businessRuleTask id="${marker}-rate"><extensionElements>
          <zeebe:calledDecision decisionId="letter" resultVariable="letter" /></extensionElements></businessRuleTask>
        <callActivity id="${marker}-call"><extensionElements>
          <zeebe:calledElement processId="shipping" /></extensionElements></callActivity>
      </process>
      <process id="shipping" name="${marker} shipping" isExecutable="true">
        <startEvent id="${marker}-later"><timerEventDefinition><timeDate>2999-01-01T00:00:00Z</timeDate></timerEventDefinition></startEvent>
        <startEvent id="begin" />${flow('begin', `${marker}-ship`)}${task(`${marker}-ship`, 'ship')}
      </process></definitions>`,
    'quick.bpmn': quickProcess('quick', marker),
    'details.form': JSON.stringify({
      id: 'details',
      type: 'default',
      components: [{ type: 'text', text: marker }],
    }),
    'robot.rpa': JSON.stringify({ id: 'robot', versionTag: marker, script: marker }),
    'rating.dmn': `<definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="ratings" name="${marker}" namespace="test">
      <decision id="letter" name="${marker} letter"><variable name="letter" />
        <informationRequirement><requiredDecision href="#rating" /></informationRequirement>
        <literalExpression><text>"Dear " + rating</text></literalExpression></decision>
      <decision id="rating" name="${marker} rating"><decisionTable id="table">
        <input id="account" label="Bank account"><inputExpression id="e1"><text>iban</text></inputExpression></input>
        <input id="remark" label="Remark"><inputExpression id="e2"><text>note</text></inputExpression></input>
        <output id="holder" label="Holder" name="holder" />
        <rule id="${marker}-rule"><inputEntry><text>-</text></inputEntry><inputEntry><text>-</text></inputEntry>
          <outputEntry><text>"holder of " + iban</text></outputEntry></rule>
      </decisionTable></decision></definitions>`,
  };
}

export function upload(resources: Record<string, string>, tenantId: string): FormData {
  const form = new FormData();
  form.append('tenantId', tenantId);
  for (const [name, text] of Object.entries(resources)) form.append('resources', new Blob([text]), name);
  return form;
}

/** Plays the scene. Returns the values that name its parts, and all of its keys. */
export async function plant(server: { restAddress: string }, { tenantId, marker, secret, headers }: Tenant) {
  const ask = async (method: string, path: string, body?: object): Promise<RestResponse> => {
    const reply = await send(server, method, path, { headers, body });
    expect(reply.status, `${path}: ${JSON.stringify(reply.body)}`).toBeLessThan(300);
    return reply.body as RestResponse;
  };
  const found = async (kind: string, filter: object = {}, count = 1): Promise<RestResponse> => {
    const search = async () => {
      const { items } = await ask('POST', `/${kind}/search`, { filter });
      expect(items.length, kind).toBeGreaterThanOrEqual(count);
      return items[0];
    };
    return vi.waitFor(search, { timeout: 30_000, interval: 10 });
  };
  const deploy = async (resources: Record<string, string>): Promise<RestResponse> => {
    const body = upload(resources, tenantId);
    const response = await fetch(`http://${server.restAddress}/v2/deployments`, {
      method: 'POST',
      body,
      headers,
    });
    expect(response.status, await response.clone().text()).toBe(200);
    return response.json();
  };
  const activate = async (type: string): Promise<RestResponse> => {
    const request = {
      type,
      worker: `${marker}-worker`,
      timeout: 3_600_000,
      maxJobsToActivate: 1,
      tenantIds: [tenantId],
    };
    return (await ask('POST', '/jobs/activation', { ...request, requestTimeout: 30_000 })).jobs[0];
  };
  const listener = { type: 'acme:feed', tenantId, processDefinitionId: 'order', address: marker, events: [] };
  const reportConnectors = () =>
    ask('POST', '/grevy/connectors/reports', {
      runtimeId: marker,
      host: marker,
      tenantIds: [tenantId],
      listeners: [{ ...listener, elements: [{ elementId: `${marker}-paid`, version: 1 }] }],
    });
  await reportConnectors();
  const start = async (processDefinitionId: string, more: object = {}): Promise<RestResponse> => {
    const body = { processDefinitionId, tenantId, ...more };
    let reply = await send(server, 'POST', '/process-instances', { headers, body });
    // The deployment may still be on its way to the partition.
    while (reply.status === 404) reply = await send(server, 'POST', '/process-instances', { headers, body });
    expect(reply.status).toBe(200);
    return reply.body as RestResponse;
  };

  await deploy(resourcesOf(marker));
  const { deployments } = await deploy({ 'obsolete.bpmn': quickProcess('obsolete', marker) });
  await ask('POST', `/resources/${deployments[0].processDefinition.processDefinitionKey}/deletion`);
  await ask('POST', `/cluster-variables/tenants/${tenantId}`, { name: 'shipped', value: marker });
  await ask('POST', `/cluster-variables/tenants/${tenantId}`, { name: 'iban', value: secret });
  await ask('PUT', '/grevy/job-policies', { tenantId, jobType: 'pay', maxTimeouts: 9 });
  await ask('POST', '/grevy/job-policies/pause', { tenantId, jobType: marker, processDefinitionId: 'order' });
  // Only a caller with access to the default tenant succeeds.
  await send(server, 'POST', '/cluster-variables/global', { headers, body: { name: 'shipped', value: 1 } });
  const variables = { iban: secret, note: marker };
  const { processInstanceKey, processDefinitionKey } = await start('order', { variables });
  await start('quick', { awaitCompletion: true });
  const { jobKey, elementInstanceKey } = await activate('pay');
  await ask('POST', `/jobs/${jobKey}/failure`, {
    retries: 0,
    errorMessage: `${marker} cannot charge ${secret}`,
  });
  const shipping = await activate('ship');
  await ask('POST', `/jobs/${shipping.jobKey}/failure`, {
    retries: 1,
    errorMessage: `No address for ${secret}`,
  });
  await activate('ship');
  await found('message-subscriptions', { messageName: 'paid' });
  const { messageKey } = await ask('POST', '/messages/correlation', {
    name: 'paid',
    correlationKey: secret,
    tenantId,
    variables: { receipt: marker },
  });
  await found('message-subscriptions', { messageName: 'shipped' });
  await ask('PUT', `/element-instances/${processInstanceKey}/variables`, {
    variables: { iban: `${secret}-new` },
  });
  // Its variables belong to no instance, so only the model tells that they are masked.
  const evaluated = await ask('POST', '/decision-definitions/evaluation', {
    decisionDefinitionId: 'letter',
    tenantId,
    variables,
  });
  const { batchOperationKey } = await ask('POST', '/process-instances/migration', {
    filter: { processInstanceKey: shipping.processInstanceKey },
    // It is rejected, which leaves a failed item and an entry in the audit log.
    migrationPlan: {
      targetProcessDefinitionKey: processDefinitionKey,
      mappingInstructions: [{ sourceElementId: 'begin', targetElementId: 'nowhere' }],
    },
  });
  await found('batch-operations', { state: 'COMPLETED' });
  await found('incidents', {}, 2);
  const incident = await found('incidents', { jobKey });

  const { userTaskKey, formKey } = await found('user-tasks');
  await ask('PATCH', `/user-tasks/${userTaskKey}`, { action: marker });

  const keys = {
    processInstanceKey,
    processDefinitionKey,
    elementInstanceKey,
    adHocSubProcessInstanceKey: elementInstanceKey,
    jobKey,
    timerKey: jobKey,
    batchOperationKey,
    incidentKey: incident.incidentKey,
    userTaskKey,
    formKey,
    variableKey: (await found('variables', { name: 'iban', processInstanceKey })).variableKey,
    auditLogKey: (await found('audit-logs')).auditLogKey,
    decisionDefinitionKey: evaluated.decisionDefinitionKey,
    decisionRequirementsKey: evaluated.decisionRequirementsKey,
    decisionEvaluationKey: evaluated.decisionEvaluationKey,
    decisionEvaluationInstanceKey: `${evaluated.decisionEvaluationKey}-1`,
  };
  const errors = await ask('POST', '/incidents/statistics/process-instances-by-error');
  const known: Known = {
    ...keys,
    ...sameFor(processInstanceKey, 'scopeKey', 'entityKey', 'processInstanceKeys', 'rootProcessInstanceKey'),
    ...sameFor(processInstanceKey, 'parentProcessInstanceKey', 'elementInstanceScopeKey', 'effectiveIn'),
    ...sameFor(processDefinitionKey, 'resourceKey', 'targetProcessDefinitionKey'),
    ...sameFor(evaluated.decisionDefinitionKey, 'decisionKey', 'rootDecisionDefinitionKey'),
    ...sameFor(`${marker}-pay`, 'elementId', 'sourceElementId', 'targetElementId'),
    ...sameFor('order', 'processDefinitionId', 'bpmnProcessId'),
    ...sameFor('shipped', 'name', 'signalName'),
    messageKey,
    type: 'idle',
    jobType: 'pay',
    decisionDefinitionId: 'letter',
    errorHashCode: errors.items[0].errorHashCode,
    correlationKey: secret,
    tenantId,
    tenantIds: [tenantId],
    userTaskKeys: [userTaskKey],
  };
  return { known, keys: Object.values(keys) as string[], reportConnectors };
}

function sameFor(value: unknown, ...names: string[]): Known {
  return Object.fromEntries(names.map((name) => [name, value]));
}
