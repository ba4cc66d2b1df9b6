// The MCP client in real processes, on its own and for an agent (spec 34 §6.5). Its server and the language model are on loopback.
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import {
  agentInputs,
  agentLoop,
  agentSubProcess,
  calls,
  says,
  startLanguageModel,
  WEATHER,
} from './agent-models.js';
import { type Harness, startHarness, taskExtensions } from '@grevy/test-support/connectors/connector-harness';
import { startMcpServer } from './mcp-server.js';

const TOKEN = 'token-4d2e8a6c';
const question = 'What is two and three?';

let harness: Harness;
let model: Awaited<ReturnType<typeof startLanguageModel>>;
let mcp: Awaited<ReturnType<typeof startMcpServer>>;

beforeAll(async () => {
  [model, mcp] = await Promise.all([startLanguageModel(), startMcpServer()]);
  harness = await startHarness({ environment: { SECRET_MODEL_KEY: 'sk-7f3a9c1e5b', SECRET_TOKEN: TOKEN } });
});
afterAll(() => Promise.all([harness.stop(), model.close(), mcp.close()]));

const run = async (elements: string) => harness.endOf(await harness.start(elements, { question }));

describe('the MCP remote client', () => {
  const client = (transport: string, more: object) => ({
    type: 'io.camunda.agenticai:mcpremoteclient:1',
    inputs: {
      'data.transport.type': transport,
      [`data.transport.${transport}.url`]: `${mcp.url}/${transport}`,
      [`data.transport.${transport}.authentication.type`]: 'bearer',
      [`data.transport.${transport}.authentication.token`]: '{{secrets.TOKEN}}',
      ...more,
    },
    headers: { resultVariable: 'toolCallResult' },
  });
  const standalone = (transport: string, name: string, more = {}) =>
    harness.runTask(
      client(transport, {
        'data.connectorMode.type': 'standalone',
        'data.connectorMode.operation.type': 'tools/call',
        'data.connectorMode.operation.toolName': name,
        'data.connectorMode.operation.toolArguments': '={a: 1, b: 2}',
        ...more,
      }),
    );

  it.each([
    ['sub-process', agentSubProcess],
    ['task', agentLoop],
  ])('gives the agent as a %s the tools of a server, without the excluded ones', async (_kind, agent) => {
    const gateway = taskExtensions(
      client('http', {
        'data.connectorMode.type': 'aiAgentTool',
        'data.connectorMode.toolOperation.method': '=toolCall.method',
        'data.connectorMode.toolOperation.params': '=toolCall.params',
        'data.connectorMode.toolModeFilters.tools.excluded': '=["draw"]',
      }),
      '<zeebe:properties><zeebe:property name="io.camunda.agenticai.gateway.type" value="mcpClient"/></zeebe:properties>',
    );
    model.script(calls(['a', 'MCP_math___add', { a: 2, b: 3 }], ['b', 'MCP_math___add', {}]), says('Five.'));
    const { variables, incident } = await run(
      agent(agentInputs(model.url), `${WEATHER}<bpmn:serviceTask id="math">${gateway}</bpmn:serviceTask>`),
    );

    expect(incident).toBeUndefined();
    expect(variables.agent.responseText).toBe('Five.');
    expect(model.bodies()[0].tools.map((tool) => tool.function.name)).toEqual(['weather', 'MCP_math___add']);
    expect(model.bodies()[1].messages.slice(1)).toMatchObject([
      { content: question },
      { role: 'assistant' },
      { content: '5' },
      { content: expect.stringContaining('Expected two numbers') },
    ]);
  });

  it.each(['http', 'sse'])('calls a tool on its own over %s', async (transport) => {
    const { variables, incident } = await standalone(transport, 'add');
    expect(incident).toBeUndefined();
    expect(variables.toolCallResult).toEqual({
      name: 'add',
      content: [{ type: 'text', text: '3' }],
      isError: false,
    });
    expect(mcp.requests.at(-1).headers.authorization).toBe(`Bearer ${TOKEN}`);
  });

  it('stores an image as a document, and ends its session', async () => {
    const { variables } = await standalone('http', 'draw');
    expect(variables.toolCallResult.content).toMatchObject([
      { document: { metadata: { contentType: 'image/png', size: 3 } } },
    ]);
    expect(mcp.requests.some(({ method }) => method === 'DELETE')).toBe(true);
  });

  it.each([
    ['is excluded', { 'data.connectorMode.standaloneModeFilters.tools.included': '=["draw"]' }],
    ["operation 'prompts/list'", { 'data.connectorMode.operation.type': 'prompts/list' }],
  ])('fails with the message: %s', async (message, more) => {
    expect((await standalone('http', 'add', more)).incident).toContain(message);
  });

  it('is refused an address that is not allowed', async () => {
    const url = `http://${harness.api.restAddress}/mcp/cluster`;
    const { variables } = await standalone('http', 'add', { 'data.transport.http.url': url });
    expect(variables.error.code).toBe('ADDRESS_NOT_ALLOWED');
  });
});
