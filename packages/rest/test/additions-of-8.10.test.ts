// The smaller additions of 8.10 (spec 36 §8), and the responses for what Grevy does not have of it (spec 36 §9).
import { status } from '@grpc/grpc-js';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { GatewayCalls } from '@grevy/test-support/gateway/gateway-calls';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';
import { ADMIN, caller, startAuthorizedApi } from './access/authorized-api.js';

const ORDER = `process order versionTag=first
  start: startEvent
  review: userTask native=true assignee=ann in.total="=total * 2"
  approve: userTask native=true candidateGroups=sales
  f1: start -> review
  f2: start -> approve`;

const PROPERTIES = `<extensionElements><zeebe:properties>
  <zeebe:property name="inbound.type" value="io.camunda:webhook:1" />
  <zeebe:property name="inbound.hmacSecret" value="never shown" />
  <zeebe:property name="io.camunda.tool:name" value="refund" />
</zeebe:properties></extensionElements>`;

const REFUND = `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0"
  targetNamespace="test"><message id="asked" name="asked" /><process id="refund" isExecutable="true">
  <startEvent id="start">${PROPERTIES}<messageEventDefinition messageRef="asked" /></startEvent></process></definitions>`;

let server: Awaited<ReturnType<typeof startAuthorizedApi>>;
let order: { processInstanceKey: string; processDefinitionKey: string };

const get = (path: string, headers = ADMIN) => send(server, 'GET', path, { headers });
const post = (path: string, body: object = {}, headers = ADMIN) =>
  send(server, 'POST', path, { body, headers });
const found = async (path: string, filter: object = {}, headers = ADMIN) =>
  (await post(`${path}/search`, { filter }, headers)).body.items;
const deploy = async (content: string | Buffer, name: string) =>
  (await deployed(server, content, name, ADMIN)).json();
const fetched = (path: string, method = 'GET') =>
  fetch(`http://${server.restAddress}${path}`, { method, headers: ADMIN });

/** Waits until the read model shows every partition's records. */
const caughtUp = () => post('/expression/evaluation', { expression: 'camunda' });

beforeAll(async () => {
  server = await startAuthorizedApi({ maskedVariables: ['iban'] });
  await deploy(modelToXml(ORDER), 'order.bpmn');
  const start = (variables: object) =>
    post('/process-instances', { processDefinitionId: 'order', businessId: 'B-1', variables });
  order = (await start({ total: 10, iban: 'DE02120300000000202051', text: 'x'.repeat(10_000) })).body;
  // The second instance is on the other partition.
  await start({ total: 20, coupon: true });
  await caughtUp();
});
afterAll(() => server.stop());

describe('a search', () => {
  it('takes alternatives and comparisons for user tasks and element instances', async () => {
    const ofOrder = { processInstanceKey: { $in: [order.processInstanceKey] } };
    const $or = [
      { assignee: 'ann', ...ofOrder },
      { candidateGroup: 'sales', processInstanceVariables: [{ name: 'total', value: '20' }] },
    ];
    const tasks = await found('/user-tasks', { processDefinitionId: { $like: 'ord*' }, $or });
    expect(
      tasks
        .map(({ elementId, processInstanceKey }) => [
          elementId,
          processInstanceKey === order.processInstanceKey,
        ])
        .sort(),
    ).toEqual([
      ['approve', false],
      ['review', true],
    ]);
    const elements = await found('/element-instances', {
      processInstanceKey: order.processInstanceKey,
      $or: [{ elementId: { $like: 'rev*' } }, { elementName: { $notIn: ['review', 'approve'] } }],
    });
    expect(elements.map(({ elementId }) => elementId)).toEqual(['start', 'review']);
  });

  it('does not reveal a masked variable through an alternative', async () => {
    const $or = [{ processInstanceVariables: [{ name: 'iban', value: { $like: '"DE*' } }] }];
    expect((await post('/user-tasks/search', { filter: { $or } })).body.detail).toContain('is masked');
  });

  it('takes alternatives and comparisons for roles', async () => {
    const roles = await found('/roles', { $or: [{ roleId: { $like: 'readonly*' } }, { roleId: 'rpa' }] });
    expect(roles.map(({ roleId }) => roleId)).toEqual(['readonly-admin', 'rpa']);
  });

  it('finds a subscription by its tool and its connector, and shows no other property of the element', async () => {
    await deploy(REFUND, 'refund.bpmn');
    await caughtUp();
    const filter = {
      messageSubscriptionType: 'START_EVENT',
      toolName: 'refund',
      inboundConnectorType: { $like: '*webhook*' },
    };
    const [subscription] = await found('/message-subscriptions', filter);
    expect(subscription.toolProperties).toEqual({ 'io.camunda.tool:name': 'refund' });
    expect(JSON.stringify(subscription)).not.toContain('never shown');
    expect(await found('/message-subscriptions', { toolName: 'other' })).toEqual([]);
  });

  it('has the names of the variables on all partitions, for a caller who may read the instances', async () => {
    const path = `/process-definitions/${order.processDefinitionKey}/variable-names`;
    expect((await found(path)).map(({ name }) => name)).toEqual(['coupon', 'iban', 'text', 'total']);
    expect(await found(path, { name: { $like: 't*l' } })).toEqual([{ name: 'total' }]);
    const designer = caller('dan', { 'PROCESS_DEFINITION.READ_PROCESS_DEFINITION': ['*'] });
    expect(await found(path, {}, designer)).toEqual([]);
  });
});

describe('deployed files', () => {
  it('finds the RPA scripts that are not deleted and that the caller may read', async () => {
    const script = (id: string) => deploy(JSON.stringify({ id, versionTag: 'v1' }), `${id}.rpa`);
    const [first, second] = [await script('first'), await script('second'), await script('third')];
    await post(`/resources/${second.deployments[0].resource.resourceKey}/deletion`);
    expect((await found('/resources')).map(({ resourceId }) => resourceId)).toEqual(['first', 'third']);
    expect(await found('/resources', { deploymentKey: first.deploymentKey })).toEqual([
      { ...first.deployments[0].resource, versionTag: 'v1' },
    ]);
    expect(await found('/resources', {}, caller('rob', { 'RESOURCE.READ': ['third'] }))).toMatchObject([
      { resourceId: 'third' },
    ]);
  });

  it('returns a file byte for byte', async () => {
    const xml = modelToXml('process wide\n  start: startEvent').replace('UTF-8', 'UTF-16');
    const bytes = Buffer.from(`\uFEFF${xml}`, 'utf16le');
    const [{ processDefinition }] = (await deploy(bytes, 'wide.bpmn')).deployments;
    const response = await fetched(`/v2/resources/${processDefinition.processDefinitionKey}/content/binary`);
    expect(response.headers.get('content-type')).toBe('application/octet-stream');
    expect(Buffer.from(await response.arrayBuffer())).toEqual(bytes);
  });

  it('returns a form by its key, without its byte order mark', async () => {
    const schema = JSON.stringify({ id: 'details', type: 'default', components: [] });
    const [{ form }] = (await deploy(`\uFEFF${schema}`, 'details.form')).deployments;
    expect((await get(`/forms/${form.formKey}`)).body).toMatchObject({
      formId: 'details',
      version: 1,
      schema,
    });
    expect((await get(`/forms/${form.formKey}`, caller('bob', {}))).status).toBe(403);
    expect((await get(`/forms/${order.processDefinitionKey}`)).status).toBe(404);
  });
});

describe('an expression', () => {
  const evaluate = async (expression: string, more: object, headers = ADMIN) =>
    (await post('/expression/evaluation', { expression, ...more }, headers)).body;
  const elementKey = async (elementId: string) =>
    (await found('/element-instances', { processInstanceKey: order.processInstanceKey, elementId }))[0]
      .elementInstanceKey;

  it('sees the variables of its scope, the innermost first, and those of the request before them', async () => {
    const ofInstance = { scopeKey: order.processInstanceKey };
    expect(
      (await evaluate('[total, string length(text), camunda.processInstance.businessId]', ofInstance)).result,
    ).toEqual([10, 10_000, 'B-1']);
    expect((await evaluate('total', { scopeKey: await elementKey('review') })).result).toBe(20);
    expect((await evaluate('total', { scopeKey: await elementKey('approve') })).result).toBe(10);
    expect((await evaluate('total', { ...ofInstance, variables: { total: null } })).result).toBeNull();
  });

  it('sees no masked value', async () => {
    expect((await evaluate('upper case(iban)', { scopeKey: order.processInstanceKey })).result).toBe(
      '(HIDDEN)',
    );
  });

  it('needs a scope that runs, and the permission to read it', async () => {
    expect((await evaluate('total', { scopeKey: await elementKey('start') })).status).toBe(404);
    const analyst = caller('ada', { 'EXPRESSION.EVALUATE': ['*'] });
    expect((await evaluate('total', { scopeKey: order.processInstanceKey }, analyst)).status).toBe(403);
  });

  it('names the secrets that it refers to, but none that its variables mention', async () => {
    const variables = { other: 'camunda.secrets.OTHER' };
    expect(await evaluate('camunda.secrets.TOKEN + " " + other', { variables })).toMatchObject({
      result: 'camunda.secrets.TOKEN camunda.secrets.OTHER',
      referencedSecrets: [{ storeId: 'default', secretName: 'TOKEN' }],
    });
  });
});

it('starts the newest version that has a tag', async () => {
  for (const [index, tag] of ['old', 'old', 'new'].entries())
    await deploy(modelToXml(`process tagged versionTag=${tag}\n  start${index}: startEvent`), 'tagged.bpmn');
  await caughtUp();
  const start = async (processDefinitionVersionTag: string, more = {}) =>
    (
      await post('/process-instances', {
        processDefinitionId: 'tagged',
        processDefinitionVersionTag,
        ...more,
      })
    ).body;
  await expect.poll(() => start('old')).toMatchObject({ processDefinitionVersion: 2 });
  expect(await start('none')).toMatchObject({
    status: 404,
    detail: expect.stringContaining("version tag 'none'"),
  });
  expect(await start('old', { processDefinitionVersion: 1 })).toMatchObject({ status: 400 });
});

describe('a physical tenant', () => {
  it('is served over REST if it is the default one', async () => {
    expect((await fetched('/physical-tenants/default/v2/topology')).status).toBe(200);
    expect(await (await fetched('/physical-tenants/risk/v2/topology')).json()).toMatchObject({
      status: 404,
      detail: expect.stringContaining("no physical tenant 'risk'"),
    });
    expect((await get('/topology', { ...ADMIN, 'camunda-physical-tenant': 'risk' })).status).toBe(404);
  });

  it('is served over gRPC if it is the default one', async () => {
    const topologyOf = (name: string) => {
      const calls = new GatewayCalls(server.gatewayAddress, { ...ADMIN, 'Camunda-Physical-Tenant': name });
      onTestFinished(() => calls.close());
      return calls.call('Topology', {});
    };
    expect(await topologyOf('default')).toMatchObject({ clusterSize: 1 });
    await expect(topologyOf('risk')).rejects.toMatchObject({ code: status.NOT_FOUND });
  });
});

it.each([
  ['POST', '/v2/backups/runtime', 501, 'grevy backup'],
  ['POST', '/cluster/v2/exporting/pause', 501, '/actuator/exporting/pause'],
  ['GET', '/cluster/v2/topology', 501, 'GET /v2/topology'],
  ['GET', '/physical-tenants/default/v2/agent-instances/1', 501, '/v2/element-instances/search'],
  ['GET', '/v2/topology/brokers', 404, 'no endpoint'],
])('%s %s gives %i and says "%s"', async (method, path, code, words) => {
  expect(await (await fetched(path, method)).json()).toMatchObject({
    status: code,
    detail: expect.stringContaining(words),
  });
});

it('reports 8.10', async () => {
  expect((await get('/topology')).body.gatewayVersion).toBe('8.10.0');
});

it('tells a malformed key of a decision instance from an unknown one', async () => {
  expect((await get('/decision-instances/abc')).status).toBe(400);
  expect((await get('/decision-instances/2251799813600000-1')).status).toBe(404);
});
