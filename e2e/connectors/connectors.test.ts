// The connectors as people run them: beside a protected server, and as a program of their own with a module.
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { GrevyClient } from '@grevy/client';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { processXml, taskExtensions, type Task } from '@grevy/test-support/connectors/connector-models';
import { startTarget } from '@grevy/test-support/network/loopback-target';
import { startProgram } from '@grevy/test-support/processes/run-program';
import { type RunningServer, startServer } from '@grevy/test-support/server/running-server';

const USERS = 'CAMUNDA_SECURITY_INITIALIZATION_USERS';
const ROLES = 'CAMUNDA_SECURITY_INITIALIZATION_DEFAULTROLES';
const PROTECTION = {
  CAMUNDA_SECURITY_AUTHENTICATION_METHOD: 'basic',
  CAMUNDA_SECURITY_AUTHENTICATION_UNPROTECTEDAPI: 'false',
  CAMUNDA_SECURITY_AUTHORIZATIONS_ENABLED: 'true',
  [`${USERS}_0_USERNAME`]: 'ann',
  [`${USERS}_0_PASSWORD`]: 'ann-password',
  [`${USERS}_1_USERNAME`]: 'robot',
  [`${USERS}_1_PASSWORD`]: 'robot-password',
  [`${ROLES}_ADMIN_USERS_0`]: 'ann',
  [`${ROLES}_CONNECTORS_USERS_0`]: 'robot',
};
const CREDENTIALS = { CAMUNDA_BASIC_AUTH_USERNAME: 'robot', CAMUNDA_BASIC_AUTH_PASSWORD: 'robot-password' };

let server: RunningServer;
let client: GrevyClient;
let target: Awaited<ReturnType<typeof startTarget>>;

beforeAll(async () => {
  target = await startTarget(({ headers, body }) => ({
    authorization: headers.authorization,
    body: body.toString(),
  }));
  server = await startServer(
    [
      '--ephemeral',
      '--mcp',
      '--connectors',
      '--type',
      'io.camunda:http-json:1',
      '--listed-only',
      '--allow',
      '127.0.0.1',
    ],
    {
      ...PROTECTION,
      ...CREDENTIALS,
      SECRET_TOKEN: 'the-token',
      SERVER_SERVLET_CONTEXT_PATH: '/engine',
    },
  );
  client = new GrevyClient({
    address: server.address,
    basicAuth: { username: 'ann', password: 'ann-password' },
  });
});
afterAll(async () => {
  await client.close();
  expect(await server.stop()).toBe(0);
  await target.close();
});

async function run(task: Task) {
  const elements = `<bpmn:startEvent id="start"/><bpmn:sequenceFlow id="flow" sourceRef="start" targetRef="task"/>
    <bpmn:serviceTask id="task">${taskExtensions(task)}</bpmn:serviceTask>`;
  await client.deployResource({
    resources: [{ name: 'call.bpmn', content: Buffer.from(processXml('call', elements)) }],
  });
  const { variables } = await client.createProcessInstanceWithResult({
    bpmnProcessId: 'call',
    requestTimeout: 30_000,
  });
  return JSON.parse(variables);
}

it('makes a REST call beside the server, with the escapes of FEEL strings undone once', async () => {
  const variables = await run({
    type: 'io.camunda:http-json:1',
    inputs: {
      'authentication.type': 'bearer',
      'authentication.token': '{{secrets.TOKEN}}',
      method: 'POST',
      url: target.url,
      body: String.raw`={text: "\"{{secrets.TOKEN}}\"\n\\"}`,
    },
    headers: { resultExpression: '={echo: body.authorization}', retryBackoff: 'PT0S' },
  });

  expect(target.requests.map(({ body }) => JSON.parse(body.toString()))).toEqual([
    { text: '"the-token"\n\\' },
  ]);
  expect(variables).toEqual({ echo: 'Bearer ***' });
  expect(server.output()).not.toContain('the-token');
});

it('logs the address of the MCP server with the context path', () => {
  expect(server.output()).toMatch(/MCP server: http:\/\/localhost:\d+\/engine\/mcp\/cluster/);
});

it("refuses the server's management port", async () => {
  const variables = await run({
    type: 'io.camunda:http-json:1',
    inputs: { url: `http://${server.managementAddress}/actuator/health` },
    headers: { errorExpression: '=ignoreError({code: error.code})' },
  });

  expect(variables).toEqual({ code: 'ADDRESS_NOT_ALLOWED' });
});

it("runs one's own connector with a secret from a directory, and stops at Ctrl-C", async () => {
  const directory = mkdtempSync(join(tmpdir(), 'grevy-connectors-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  writeFileSync(join(directory, 'PIN'), '20481\n');
  writeFileSync(
    join(directory, 'own.mjs'),
    `import { ConnectorError, defineConnector, input } from '${new URL('../../packages/grevy/dist/connectors/index.js', import.meta.url)}';
    export const lock = defineConnector({
      type: 'lock',
      inputs: { pin: input.number },
      async execute({ pin }) { throw new ConnectorError('Wrong: ' + pin, { code: pin % 2 ? 'ODD' : 'EVEN' }); },
    });`,
  );
  const addresses = ['--address', server.address, '--rest-address', `${server.restAddress}/engine`];
  const own = ['--module', join(directory, 'own.mjs'), '--type', 'lock', '--secrets', directory];
  const program = startProgram('grevy', ['connectors', ...addresses, ...own], CREDENTIALS);
  onTestFinished(() => void program.kill('SIGKILL'));

  const variables = await run({
    type: 'lock',
    inputs: { pin: '{{secrets.PIN}}' },
    headers: { errorExpression: '=ignoreError({code: error.code, message: error.message})' },
  });

  expect(variables).toEqual({ code: 'ODD', message: 'Wrong: ***' });
  program.kill('SIGINT');
  expect(await once(program, 'exit')).toEqual([0, null]);
});

it('says that connectors beside a protected server need credentials', async () => {
  await expect(startServer(['--ephemeral', '--connectors'], PROTECTION)).rejects.toThrow(
    '--connectors needs credentials',
  );
});
