// The MCP server, as the official client uses it.
import { IMPORT_PATHS } from '@grevy/api';
import { Client, StreamableHTTPClientTransport } from '@modelcontextprotocol/client';
import { request } from 'node:http';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { MAX_TOOL_RESULT_LENGTH } from '../src/limits.js';
import { ADMIN, caller, startAuthorizedApi } from './access/authorized-api.js';
import { startEmbeddedApi } from '@grevy/test-support/server/embedded-api';
import { deployed, send } from '@grevy/test-support/rest/rest-calls';

const IBAN = 'DE02120300000000202051';
/** A preview needs the access of the change that it shows. */
const WRITING_TOOLS = ['resolveIncident', 'createProcessInstance', 'assignUserTask', 'previewCorrection'];
const ORDER = `
process order
  start: startEvent
  fork: parallelGateway
  pay: serviceTask type=pay
  review: userTask native=true
  paid: intermediateCatchEvent onMessage=paid correlationKey="=order"
  f1: start -> fork
  f2: fork -> pay
  f3: fork -> review
  f4: fork -> paid`;
const INSTANT = 'process instant\n start: startEvent\n end: endEvent\n f1: start -> end';

const clients = [];
let server;
let admin;
/** Keys of the order that all tests look at. */
let processInstanceKey, processDefinitionKey, userTaskKey, incidentKey;

async function connect({ restAddress }, headers = {}, options = {}) {
  const client = new Client({ name: 'test', version: '1' }, options);
  clients.push(client);
  const url = new URL(`http://${restAddress}/mcp/cluster`);
  await client.connect(new StreamableHTTPClientTransport(url, { requestInit: { headers } }));
  const call = async (name, args) => {
    const { content, isError = false } = await client.callTool({ name, arguments: args });
    return { text: content[0].text, isError };
  };
  const text = async (name, args, isError = false) => {
    const result = await call(name, args);
    expect(result.isError, result.text).toBe(isError);
    return result.text;
  };
  return {
    client,
    text,
    json: async (name, args) => JSON.parse(await text(name, args)),
    error: (name, args) => text(name, args, true),
  };
}

/** A request without the client, which would neither send such headers nor keep long numbers. */
function raw({ restAddress }, body, headers = ADMIN, method = 'POST') {
  return new Promise((resolve, reject) => {
    const options = { method, headers: { 'content-type': 'application/json', ...headers } };
    request(`http://${restAddress}/mcp/cluster`, options, async (response) => {
      resolve({ status: response.statusCode, text: (await response.setEncoding('utf8').toArray()).join('') });
    })
      .on('error', reject)
      .end(body);
  });
}

const PING = '{"jsonrpc":"2.0","id":1,"method":"ping"}';
const post = async (path, body) => (await send(server, 'POST', path, { body, headers: ADMIN })).body;

async function started(options) {
  const api = await startEmbeddedApi({ partitionCount: 1, rest: { hasMcp: true }, ...options });
  onTestFinished(() => api.stop());
  return api;
}

async function first(tool, filter) {
  const search = async () => (await admin.json(tool, { filter })).items[0];
  await expect.poll(search, { timeout: 20_000 }).toBeDefined();
  return search();
}

async function orderWithIncident(order) {
  const variables = { order, iban: IBAN };
  const created = await admin.json('createProcessInstance', { processDefinitionId: 'order', variables });
  const activation = { type: 'pay', timeout: 60_000, maxJobsToActivate: 1, requestTimeout: 20_000 };
  const [{ jobKey }] = (await post('/jobs/activation', activation)).jobs;
  await post(`/jobs/${jobKey}/failure`, { retries: 0, errorMessage: `No account ${IBAN}` });
  const incident = await first('searchIncidents', { processInstanceKey: created.processInstanceKey });
  return { ...created, jobKey, incidentKey: incident.incidentKey };
}

beforeAll(async () => {
  server = await startAuthorizedApi({ maskedVariables: ['iban'], rest: { hasMcp: true } });
  for (const model of [ORDER, INSTANT]) await deployed(server, modelToXml(model), 'process.bpmn', ADMIN);
  admin = await connect(server, ADMIN);
});

afterAll(async () => {
  await Promise.all(clients.map((client) => client.close()));
  await server.stop();
});

describe('the tools', () => {
  it('are listed with schemas that are small, flat and without references', async () => {
    const { tools } = await admin.client.listTools();
    expect(tools.map(({ name }) => name).join(' ')).toBe(
      'getClusterStatus getTopology searchIncidents getIncident resolveIncident searchProcessDefinitions ' +
        'getProcessDefinition getProcessDefinitionXml searchProcessInstances getProcessInstance createProcessInstance ' +
        'searchUserTasks getUserTask assignUserTask searchUserTaskVariables searchVariables getVariable ' +
        'getWaitingReasons previewCorrection waitForNextStep searchMessages checkModels',
    );
    expect(tools.filter((tool) => !tool.annotations.readOnlyHint).map(({ name }) => name)).toEqual(
      WRITING_TOOLS,
    );
    expect(JSON.stringify(tools).length).toBeLessThan(20_000);
    expect(JSON.stringify(tools)).not.toMatch(/\$ref|oneOf/);
    const schemaOf = (wanted) => tools.find(({ name }) => name === wanted).inputSchema;
    expect(schemaOf('assignUserTask')).toMatchObject({
      properties: { userTaskKey: { type: 'string' }, assignee: { type: 'string' } },
      required: ['userTaskKey'],
    });
    expect(Object.keys(schemaOf('createProcessInstance').properties)).toEqual(
      expect.arrayContaining(['processDefinitionId', 'processDefinitionKey', 'variables']),
    );
  });

  it('work with the protocol revision of 2026 too', { tags: 'long' }, async () => {
    const modern = await connect(server, ADMIN, { versionNegotiation: { mode: { pin: '2026-07-28' } } });
    expect(modern.client.getNegotiatedProtocolVersion()).toBe('2026-07-28');
    expect((await modern.client.listTools()).tools).toHaveLength(22);
    expect(await modern.json('getClusterStatus')).toEqual({ status: 'HEALTHY' });
    expect(await modern.error('getIncident', { incidentKey: '1' })).toContain('NOT_FOUND');
  });
});

describe('an order with an incident, a user task and a message', () => {
  it('is started and found', async () => {
    ({ processInstanceKey, processDefinitionKey, incidentKey } = await orderWithIncident('A-1'));
    ({ userTaskKey } = await first('searchUserTasks', { processInstanceKey }));
    expect(await admin.json('getTopology')).toMatchObject({ partitionsCount: 2 });
    expect(await first('searchProcessDefinitions', { processDefinitionId: { $like: 'ord*' } })).toEqual(
      await admin.json('getProcessDefinition', { processDefinitionKey }),
    );
    expect(await admin.text('getProcessDefinitionXml', { processDefinitionKey })).toBe(modelToXml(ORDER));
    const variables = [{ name: 'order', value: '"A-1"' }];
    expect(await first('searchProcessInstances', { variables })).toMatchObject({ processInstanceKey });
    expect(await admin.json('getProcessInstance', { processInstanceKey })).toMatchObject({
      hasIncident: true,
    });
  });

  it('has its task assigned', async () => {
    await admin.text('assignUserTask', { userTaskKey, assignee: 'demo', action: null });
    await first('searchUserTasks', { assignee: 'demo' });
    expect(await admin.json('getUserTask', { userTaskKey })).toMatchObject({ assignee: 'demo' });
  });

  it('has a next step, unless only its end counts', async () => {
    const wait = (more) => admin.json('waitForNextStep', { processInstanceKey, requestTimeout: 0, ...more });
    expect(await wait({})).toMatchObject({ status: 'USER_TASK', userTasks: [{ userTaskKey }] });
    expect(await wait({ onlyNamed: true })).toMatchObject({ status: 'TIMEOUT', incidents: [] });
  });

  it('explains why it waits, with the message that has missed it', async () => {
    await post('/messages/publication', { name: 'paid', correlationKey: 'a-1', timeToLive: 600_000 });
    const explanation = () => admin.json('getWaitingReasons', { processInstanceKey });
    await expect.poll(async () => (await explanation()).nearMisses, { timeout: 20_000 }).toHaveLength(1);
    const { state, waitingReasons, nearMisses } = await explanation();
    expect(state).toBe('ACTIVE');
    expect(waitingReasons.map(({ reason }) => reason.kind).sort()).toEqual([
      'INCIDENT',
      'MESSAGE',
      'USER_TASK',
    ]);
    expect(nearMisses[0]).toMatchObject({
      reasons: ['KEY_CASE'],
      explanation: expect.stringContaining('case'),
    });
    const { messages } = await admin.json('searchMessages', { messageName: 'paid' });
    expect(messages).toMatchObject([{ state: 'BUFFERED', nearMisses }]);
  });

  it('shows a masked value in no result', async () => {
    const { variableKey } = await first('searchVariables', { processInstanceKey, name: 'iban' });
    const start = {
      processDefinitionId: 'instant',
      awaitCompletion: true,
      variables: { iban: IBAN, copy: IBAN },
    };
    for (const [name, args] of [
      ['getVariable', { variableKey }],
      ['searchVariables', { truncateValues: false }],
      ['searchUserTaskVariables', { userTaskKey }],
      ['getIncident', { incidentKey }],
      ['searchIncidents', {}],
      ['getWaitingReasons', { processInstanceKey }],
      ['createProcessInstance', start],
    ]) {
      const text = await admin.text(name, args);
      expect(text, name).toContain('(hidden)');
      expect(text, name).not.toContain(IBAN);
    }
    const { variables } = await admin.json('createProcessInstance', { ...start, fetchVariables: ['copy'] });
    expect(variables).toEqual({ copy: '(hidden)' });
  });

  it('is neither shown to a user without permissions nor changed by one', async () => {
    const nobody = await connect(server, caller('nobody', {}));
    const { variableKey } = await first('searchVariables', { processInstanceKey });
    for (const name of ['Incidents', 'ProcessDefinitions', 'ProcessInstances', 'UserTasks', 'Variables']) {
      expect((await nobody.json(`search${name}`)).items, name).toEqual([]);
    }
    expect(await nobody.json('searchMessages')).toMatchObject({ subscriptions: [] });
    for (const [name, args] of [
      ['getIncident', { incidentKey }],
      ['resolveIncident', { incidentKey }],
      ['getProcessDefinition', { processDefinitionKey }],
      ['getProcessDefinitionXml', { processDefinitionKey }],
      ['getProcessInstance', { processInstanceKey }],
      ['createProcessInstance', { processDefinitionKey }],
      ['getUserTask', { userTaskKey }],
      ['assignUserTask', { userTaskKey, assignee: 'nobody' }],
      ['searchUserTaskVariables', { userTaskKey }],
      ['getVariable', { variableKey }],
      ['getWaitingReasons', { processInstanceKey }],
    ]) {
      expect(await nobody.error(name, args), name).toMatch(/^FORBIDDEN: .*\nCalling again will not help/);
    }
  });

  it.each([
    ['gives a job without retries one', undefined, 1],
    ['keeps the retries that a job was given', 5, 5],
  ])('has its incident resolved, which %s', async (_title, given, retries) => {
    const { jobKey, incidentKey: key } = await orderWithIncident(`B-${retries}`);
    if (given !== undefined) {
      await send(server, 'PATCH', `/jobs/${jobKey}`, {
        body: { changeset: { retries: given } },
        headers: ADMIN,
      });
    }
    await admin.text('resolveIncident', { incidentKey: key, variables: given && { total: given } });
    const { jobs } = await post('/jobs/activation', { type: 'pay', timeout: 600_000, maxJobsToActivate: 1 });
    expect(jobs).toMatchObject([{ jobKey, retries }]);
    expect(jobs[0].variables.total).toBe(given);
    expect(await admin.error('resolveIncident', { incidentKey: key })).toContain('NOT_FOUND');
  });

  it('has its incident resolved by a caller who may not read the outcome', { tags: 'long' }, async () => {
    const { incidentKey: key } = await orderWithIncident('C-1');
    const blind = await connect(
      server,
      caller('bea', { 'PROCESS_DEFINITION.UPDATE_PROCESS_INSTANCE': ['*'] }),
    );

    expect(await blind.json('resolveIncident', { incidentKey: key })).toEqual({
      note: 'The step was retried, but its outcome could not be read.',
    });
    const { jobs } = await post('/jobs/activation', { type: 'pay', timeout: 600_000, maxJobsToActivate: 1 });
    expect(jobs).toMatchObject([{ variables: { order: 'C-1' } }]);
  });

  it(
    'explains why it waits during a hold, and without the permission for messages',
    { tags: 'long' },
    async () => {
      const { processInstanceKey: key } = await orderWithIncident('H-1');
      const reader = await connect(
        server,
        caller('rolf', { 'PROCESS_DEFINITION.READ_PROCESS_INSTANCE': ['*'] }),
      );
      await post(IMPORT_PATHS.hold);
      onTestFinished(() => post(IMPORT_PATHS.lift));

      await expect
        .poll(() => reader.json('getWaitingReasons', { processInstanceKey: key }), { timeout: 20_000 })
        .toMatchObject({
          hold: expect.stringContaining('for an export'),
          missingPermissionForNearMisses: 'MESSAGE.READ',
        });
    },
  );

  it('is not started with a placeholder, and reports an incident that returns', async () => {
    const model = 'process limit\n start: startEvent\n t: serviceTask type="=kind"\n f: start -> t';
    await deployed(server, modelToXml(model), 'limit.bpmn', ADMIN);
    const start = { processDefinitionId: 'limit' };
    expect(
      await admin.error('createProcessInstance', { ...start, variables: { iban: '(hidden)' } }),
    ).toContain('cannot be stored');
    await admin.text('createProcessInstance', start);
    const { incidentKey } = await first('searchIncidents', start);
    const error = await admin.error('resolveIncident', { incidentKey, variables: { kind: 7 } });
    const [, next] = /new incident (\d+)/.exec(error);
    expect(
      await admin.text('resolveIncident', { incidentKey: next, variables: { kind: 'a' }, scopeId: 'limit' }),
    ).toContain('"kind":"REPLACED"');
  });

  it('previews edits by path with masks, and applies them with every digit', { tags: 'long' }, async () => {
    const { incidentKey, processInstanceKey } = await orderWithIncident('A-9');
    const edits = [
      { path: 'iban', value: 'DE89370400440532013000', expected: '(hidden)' },
      { path: 'total', value: 2 ** 60 },
    ];
    const preview = await admin.text('previewCorrection', { incidentKey, edits });
    expect(preview).not.toMatch(/DE\d\d/);
    expect(JSON.parse(preview).steps[0].inputs).toContainEqual({
      path: 'iban',
      before: '"(hidden)"',
      after: '"(hidden)"',
      isChanged: true,
    });
    const { changes } = await admin.json('resolveIncident', { incidentKey, edits });
    expect(changes).toEqual(JSON.parse(preview).changes);
    expect((await first('searchVariables', { processInstanceKey, name: 'total' })).value).toBe(
      String(2 ** 60),
    );
  });
});

describe('checkModels', () => {
  it(
    'needs the permission to deploy, and is listed only for those who have it',
    { tags: 'long' },
    async () => {
      const files = [{ name: 'order.bpmn', content: modelToXml(ORDER) }];
      const nobody = await connect(server, caller('nobody', {}));
      const deployer = await connect(server, caller('deployer', { 'RESOURCE.CREATE': ['*'] }));
      const namesFor = async ({ client }) => (await client.listTools()).tools.map(({ name }) => name);

      expect(await nobody.error('checkModels', { files })).toMatch(/^FORBIDDEN: /);
      expect(await deployer.json('checkModels', { files })).toMatchObject({ ok: true });
      expect(await namesFor(deployer)).toEqual([...(await namesFor(nobody)), 'checkModels']);
    },
  );

  it('reports errors with their line, and the workers that a model needs', { tags: 'long' }, async () => {
    const content = modelToXml(ORDER).replace(/encoding="[^"]*"/, 'encoding="UTF-16"');
    const broken = modelToXml(ORDER.replace('process order', 'process broken').replace('=order', '=order +'));
    const files = [
      { name: 'order.BPMN', content },
      { name: 'broken.bpmn', content: broken },
    ];
    const { ok, findings, summary } = await admin.json('checkModels', { files });
    expect({ ok, summary }).toMatchObject({ ok: false, summary: { rejectedFiles: 1, jobTypes: ['pay'] } });
    expect(findings).toContainEqual(
      expect.objectContaining({ file: 'broken.bpmn', severity: 'error', line: expect.any(Number) }),
    );
  });
});

describe('arguments and results', () => {
  it('keep every digit of a number', async () => {
    const variables = '{"id":9007199254740993}';
    const args = `{"processDefinitionId":"instant","awaitCompletion":true,"variables":${variables}}`;
    const params = `{"name":"createProcessInstance","arguments":${args}}`;
    const { text } = await raw(server, `{"jsonrpc":"2.0","id":1,"method":"tools/call","params":${params}}`);
    expect(JSON.parse(text).result.content[0].text).toContain(`"variables":${variables}`);
  });

  it.each([
    ['getIncident', {}, 'No incidentKey provided'],
    ['getIncident', { incidentKey: '1', key: '1' }, '[key] is unknown; known are: incidentKey'],
    ['resolveIncident', { incidentKey: 2 ** 53 + 2 }, 'Pass it as a string'],
    ['resolveIncident', { incidentKey: '1', edits: [{ scopeKey: 2 ** 53 + 2 }] }, 'Pass it as a string'],
    ['searchIncidents', { filter: { status: 'ACTIVE' } }, '[filter.status] is unknown; known are:'],
    ['searchIncidents', { page: 2 }, '[page] cannot be parsed'],
    ['createProcessInstance', {}, 'At least one of [processDefinitionKey, processDefinitionId]'],
    ['checkModels', { files: [] }, 'at least one file'],
    ['createProcessInstance', { processDefinitionId: 'instant', idempotencyKey: 7 }, 'must be a string of'],
    ['createProcessInstance', { processDefinitionId: 'instant', idempotencyKey: '' }, 'must be a string of'],
  ])('%s(%j) says what to correct', async (name, args, message) => {
    expect(await admin.error(name, args)).toContain(message);
  });

  it('are paged by 20, unless the call has a limit', async () => {
    const variables = Object.fromEntries(Array.from({ length: 25 }, (_, index) => [`paged${index}`, index]));
    await admin.json('createProcessInstance', { processDefinitionId: 'instant', variables });
    const filter = { name: { $like: 'paged*' } };
    await first('searchVariables', { name: 'paged24' });
    const { items, page } = await admin.json('searchVariables', { filter });
    const next = await admin.json('searchVariables', { filter, page: { after: page.endCursor } });
    const own = await admin.json('searchVariables', { filter, page: { limit: 21 } });
    expect([items.length, next.items.length, own.items.length]).toEqual([20, 5, 21]);
  });

  it('are limited in size, without reporting a started instance as a failure', { tags: 'long' }, async () => {
    const variables = { large: 'x'.repeat(MAX_TOOL_RESULT_LENGTH) };
    const start = { processDefinitionId: 'instant', awaitCompletion: true, variables };
    const created = await admin.json('createProcessInstance', start);
    expect(created.note).toContain('too large');
    const { variableKey } = await first('searchVariables', {
      processInstanceKey: created.processInstanceKey,
    });
    expect(await admin.error('getVariable', { variableKey })).toContain(`at most ${MAX_TOOL_RESULT_LENGTH}`);
  });
});

describe('the endpoint', () => {
  it.each([
    ['a ping', 200, [PING]],
    ['a notification', 202, ['{"jsonrpc":"2.0","method":"notifications/initialized"}']],
    ['a caller without credentials', 401, [PING, {}]],
    ['a page of another origin', 403, [PING, { ...ADMIN, origin: 'https://other.example' }]],
    ['GET', 405, [undefined, ADMIN, 'GET']],
    ['a form', 415, [PING, { ...ADMIN, 'content-type': 'text/plain' }]],
    ['malformed JSON', 400, ['{']],
    ['JSON that is no message', 400, ['null']],
    ['a batch', 400, [`[${PING}]`]],
  ])('responds to %s with %i', async (_title, status, args) => {
    expect(await raw(server, ...args)).toMatchObject({ status });
  });

  it('names the known tools when another is called', async () => {
    await expect(admin.client.callTool({ name: 'deleteAll' })).rejects.toThrow('Known are: getClusterStatus');
  });

  it('is off by default', { tags: 'long' }, async () => {
    const { status, text } = await raw(await started({ rest: {} }), PING, {});
    expect([status, text]).toEqual([404, expect.stringContaining('--mcp')]);
  });

  it(
    'neither lists nor runs tools that write on a read-only server, and rejects other host names',
    { tags: 'long' },
    async () => {
      const api = await started({ isReadOnly: true });
      const { client, error } = await connect(api);
      expect((await client.listTools()).tools.filter(({ name }) => WRITING_TOOLS.includes(name))).toEqual([]);
      for (const name of WRITING_TOOLS) expect(await error(name, {})).toContain('read-only');
      expect(await raw(api, PING, { host: 'other.example' })).toMatchObject({ status: 403 });
    },
  );

  it('shows a caller only its own tenants', { tags: 'long' }, async () => {
    const api = await started({
      settings: { multiTenancyEnabled: true },
      authenticate: (authorization) => ({ tenants: [authorization] }),
    });
    await deployed(api, modelToXml(INSTANT), 'instant.bpmn', { authorization: 'a' }, 'a');
    const [owner, other] = [
      await connect(api, { authorization: 'a' }),
      await connect(api, { authorization: 'b' }),
    ];
    const definitions = async (user) => (await user.json('searchProcessDefinitions')).items;
    await expect.poll(() => definitions(owner), { timeout: 20_000 }).toHaveLength(1);
    expect(await definitions(other)).toEqual([]);
    const start = { processDefinitionId: 'instant', tenantId: 'a' };
    expect(await other.error('createProcessInstance', start)).toContain('FORBIDDEN');
  });
});
