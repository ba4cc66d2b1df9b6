// The parts of an agent's conversation: its inputs, memory, documents and answer (spec 34 §6).
import { describe, expect, it, vi } from 'vitest';
import { readAgentData } from '../src/agent/agent-inputs.js';
import { answerFields, defaultOutput } from '../src/agent/agent-response.js';
import { withAttachments } from '../src/agent/attachments.js';
import { checkMemorySize, loadMemory, newMemory, saveMemory } from '../src/agent/memory.js';
import { contextWindow } from '../src/agent/messages.js';
import { assistantMessageOf, callOptionsOf } from '../src/agent/providers/library-prompt.js';
import { readToolResults, resultMessage } from '../src/agent/tool-results.js';
import { toolName } from '../src/agent/tool.js';
import { ConnectorError } from '../src/errors.js';
import { runOperation } from '../src/mcp/mcp-operations.js';
import { gatewayError, recordingLog, useVirtualTime } from './inbound-mocks.js';

const DOCUMENT = { 'camunda.document.type': 'camunda', documentId: 'd' };

it.each([
  [
    { systemPrompt: { prompt: '{{ a }}{{b}}{{c}}', parameters: { a: '{{b}}', b: null } } },
    { systemPrompt: { prompt: '{{b}}{{c}}' } },
  ],
  [
    { userPrompt: { prompt: [1], documents: [[DOCUMENT, null], null] } },
    { userPrompt: { prompt: '[1]', documents: [DOCUMENT] } },
  ],
  [
    { memory: { maxMessages: 1 }, guardrails: { maxModelCalls: 2 } },
    { memory: { contextWindowSize: 1 }, limits: { maxModelCalls: 2 } },
  ],
  [
    {},
    {
      memory: { contextWindowSize: 20 },
      limits: { maxModelCalls: 10 },
      response: { includeAgentContext: true, includeAssistantMessage: false },
    },
  ],
  [{ memory: { contextWindowSize: 2, maxMessages: 1 } }, { memory: { contextWindowSize: 2 } }],
])('reads the data %j', (given, data) => {
  expect(readAgentData(given, 'data')).toMatchObject(data);
});

it.each([0, 1.5])('refuses a limit of %f calls', (maxModelCalls) => {
  expect(() => readAgentData({ limits: { maxModelCalls } }, 'data')).toThrow('a whole number');
});

it.each([
  ['suauau', 6, '012345'],
  ['suauau', 5, '01345'],
  ['suauau', 1, '015'],
  ['suattat', 6, '0156'],
  ['uauate', 1, '02345'],
  ['uaee', 1, '023'],
])('sends of the roles %s with a window of %i the messages %s', (letters, size, sent) => {
  const roles = { s: 'system', u: 'user', e: 'user', a: 'assistant', t: 'tool' };
  const messages = [...letters].map((letter, text) => ({
    role: roles[letter],
    isEvent: letter === 'e',
    text,
  }));
  expect(
    contextWindow(messages, size)
      .map(({ text }) => text)
      .join(''),
  ).toBe(sent);
});

it.each([
  [' ', false, { text: expect.stringContaining('no result') }],
  [{ content: [], isError: true }, true, { text: 'The tool failed.', isError: true }],
  [null, true, { text: expect.stringContaining('no result') }],
  [{ content: [] }, false, { text: '{"content":[]}' }],
  [{ content: [], structuredContent: { a: 1 } }, true, { text: '{"a":1}' }],
  [{ content: [{ type: 'text', text: 'a' }, { type: 'x' }] }, true, { text: 'a\n{"type":"x"}' }],
  [{ a: 1 }, true, { text: '{"a":1}' }],
  [[DOCUMENT, { a: DOCUMENT }], false, { text: expect.any(String), documents: [DOCUMENT] }],
])('tells the model of the result %j (MCP: %s)', (content, isMcp, message) => {
  expect(resultMessage({ id: 'c' }, content, isMcp)).toEqual({ role: 'tool', toolCallId: 'c', ...message });
});

it('takes a result without an ID for an event', () => {
  expect(readToolResults([{ id: 'c', content: 1 }, { content: DOCUMENT }], 'results')).toEqual({
    contents: new Map([['c', 1]]),
    events: [{ role: 'user', isEvent: true, text: JSON.stringify(DOCUMENT), documents: [DOCUMENT] }],
  });
});

it.each([
  ['a'.repeat(64), /^a{64}$/],
  ['a'.repeat(65), /^a{55}_\w{8}$/],
  ['a.b', /^a_b_\w{8}$/],
])('names the tool %s as %s', (wanted, name) => {
  expect(toolName(wanted)).toMatch(name);
});

describe('the result', () => {
  const resultOf = (response, text, calls = []) =>
    answerFields(
      { calls, answered: { answer: { text }, finishReason: 'LENGTH', inputTokens: 2, outputTokens: 3 } },
      { data: readAgentData({ response }, 'data') },
    );

  it.each([
    [{}, '1', [], { responseText: '1' }],
    [{ parseJson: true }, '1', [], { responseText: '1', responseJson: 1 }],
    [{ type: 'json' }, ' ```JSON\n[1]\n```', [], { responseJson: [1] }],
    [{ type: 'json' }, 'Wait', [{}], { responseText: 'Wait' }],
    [{}, '', [{}], {}],
  ])('in the format %j, of %j with the calls %j', (format, text, calls, fields) => {
    expect(resultOf({ format }, text, calls)).toStrictEqual({ ...fields, isCutOff: true });
  });

  it('says why it is no JSON', () => {
    expect(() => resultOf({ format: { type: 'json' } }, '{')).toThrow('because it was cut off');
  });

  it.each([
    [{}, { agent: 1 }],
    [{ resultVariable: 'r' }, {}],
    [{ resultExpression: '={}' }, {}],
  ])('with the headers %j adds %j', (headers, output) => {
    expect(defaultOutput(1, { context: { headers } })).toEqual(output);
  });
});

describe('the memory', () => {
  const job = { elementId: 'e', elementInstanceKey: '1', processInstanceKey: '2', processDefinitionKey: '3' };
  const memoryOf = (length) => ({
    ...newMemory(),
    messages: [{ role: 'user', text: 'a'.repeat(length) }],
    mcpServers: [{ elementId: 'm', toolDefinitions: [] }],
  });

  it('has each text once, and is read as it was saved', async () => {
    const memory = memoryOf(1);
    const saved = await saveMemory(memory, { type: 'in-process' }, { job });
    expect(saved.conversation.messages).toEqual([{ role: 'user', content: [{ type: 'text', text: 'a' }] }]);
    expect(await loadMemory(saved, 'context')).toEqual({ ...memory, revision: 1, savedBy: job });
  });

  it('is read as 1.7 saved a long one', async () => {
    const memory = memoryOf(1);
    const saved = await saveMemory(memory, { type: 'in-process' }, { job });
    const conversation = { messages: saved.conversation.messages, gateways: memory.mcpServers };
    expect(await loadMemory({ ...saved, conversation }, 'context')).toEqual({
      ...memory,
      revision: 1,
      savedBy: job,
    });
  });

  it('is stored whole in a document, which expires after its time to live', async () => {
    useVirtualTime();
    const storage = { type: 'camunda-document', timeToLive: 5 };

    const { conversation } = await saveMemory(memoryOf(350_000), storage, {
      job,
      documents: { create: (document) => document },
    });

    expect(Date.parse(conversation.document.expiresAt)).toBe(Date.now() + 5);
    expect(Object.keys(JSON.parse(conversation.document.content))).toEqual(['messages', 'mcpServers']);
  });

  it('has a limit only in a variable', () => {
    expect(() => checkMemorySize(memoryOf(700_000), { type: 'in-process' })).toThrow(
      'MAX_CONVERSATION_VARIABLE_BYTES',
    );
    expect(() => checkMemorySize(memoryOf(700_000), { type: 'camunda-document' })).not.toThrow();
  });

  it('is new for an empty context, and refuses a foreign one', async () => {
    for (const empty of ['', {}]) expect(await loadMemory(empty, 'context')).toMatchObject({ revision: 0 });
    for (const foreign of [1, { state: 'READY' }])
      await expect(loadMemory(foreign, 'context')).rejects.toThrow('=agent.context');
  });
});

describe('documents', () => {
  const contextOf = (read) => ({ documents: { read }, mask: { text: String }, log: recordingLog() });
  const tool = (id) => ({ role: 'tool', toolCallId: id, documents: [id] });

  it('of the prompt and of the newest tool get the room first, and follow the results', async () => {
    const context = contextOf((fileName) => ({
      fileName,
      contentType: 'Image/PNG ; a=b',
      content: { length: 16 * 1024 * 1024 },
    }));
    const answer = { role: 'assistant' };
    expect(
      await withAttachments(
        [{ role: 'user', text: ' ', documents: ['own'] }, tool('old'), tool('new'), answer],
        context,
      ),
    ).toMatchObject([
      { parts: [{ fileName: 'own', mediaType: 'image/png' }] },
      tool('old'),
      tool('new'),
      {
        role: 'user',
        parts: [
          ...['call old', 'MAX_PROMPT_DOCUMENT_BYTES', 'call new'].map((text) => ({
            text: expect.stringContaining(text),
          })),
          { fileName: 'new' },
        ],
      },
      answer,
    ]);
    expect(context.log.lines).toHaveLength(1);
  });

  it.each([
    [gatewayError('NOT_FOUND'), true],
    [gatewayError('INVALID_ARGUMENT'), true],
    [gatewayError('UNAVAILABLE'), false],
    [new ConnectorError('410', { code: '410' }), true],
    [new ConnectorError('429', { code: '429' }), false],
  ])('of an event are left out after %s: %s', async (error, isLeftOut) => {
    const results = await Promise.allSettled(
      [true, false].map((isEvent) =>
        withAttachments(
          [{ role: 'user', text: '', isEvent, documents: ['d'] }],
          contextOf(vi.fn().mockRejectedValue(error)),
        ),
      ),
    );
    expect(results.map(({ status }) => status === 'fulfilled')).toEqual([isLeftOut, false]);
  });
});

it.each([[{ anthropic: { signature: 's' } }], [undefined]])(
  'gives reasoning with the metadata %j back to the provider, with all parameters',
  (providerMetadata) => {
    const call = { type: 'tool-call', toolCallId: 'c', toolName: 't' };
    const reasoning = { type: 'reasoning', text: 'Hm', providerMetadata };
    const answer = assistantMessageOf([
      reasoning,
      { ...call, input: ' ', providerMetadata: { own: { id: 1 } } },
      { ...call, providerExecuted: true },
    ]);
    const messages = [
      assistantMessageOf([reasoning]),
      answer,
      { role: 'tool', toolCallId: 'c', text: 'No', isError: true },
    ];
    expect(
      callOptionsOf(
        { api: {}, parameters: { maxTokens: 1, temperature: 0, topP: 0, topK: 2 } },
        { messages, tools: [], format: { type: 'json' } },
      ),
    ).toEqual({
      maxOutputTokens: 1,
      temperature: 0,
      topP: 0,
      topK: 2,
      prompt: [
        {
          role: 'assistant',
          content: [
            { type: 'reasoning', text: 'Hm', providerOptions: providerMetadata ?? {} },
            { ...call, input: {}, providerOptions: { own: { id: 1 } } },
          ],
        },
        {
          role: 'tool',
          content: [{ ...call, type: 'tool-result', output: { type: 'error-text', value: 'No' } }],
        },
      ],
    });
  },
);

it.each([
  [
    'tools/call',
    'callTool',
    { name: 'n', arguments: { a: '5', b: null } },
    { content: [{ resource: { blob: 'SGk=', mimeType: 'a/b' } }], isError: true },
    { name: 'n', isError: true, content: [{ type: 'document', document: 'a/b Hi' }] },
  ],
  [
    'prompts/get',
    'getPrompt',
    { name: 'n', arguments: { a: '5' } },
    { messages: [{ role: 'user', content: { data: 'SGk=', mimeType: 'a/b' } }] },
    { messages: [{ role: 'user', content: { type: 'document', document: 'a/b Hi' } }] },
  ],
  [
    'resources/read',
    'readResource',
    { uri: 'u' },
    { contents: [{ uri: 'u', text: 'Hi' }] },
    { contents: [{ uri: 'u', mimeType: null, text: 'Hi' }] },
  ],
  [
    'resources/list',
    'listResources',
    {},
    { resources: [{ uri: 'hidden' }, { uri: 'u' }] },
    { resources: [{ uri: 'u' }] },
  ],
  [
    'resources/templates/list',
    'listResourceTemplates',
    {},
    { resourceTemplates: [{ uriTemplate: 'hidden' }] },
    { resourceTemplates: [] },
  ],
  ['prompts/list', 'listPrompts', {}, { prompts: [{ name: 'hidden' }] }, { prompts: [] }],
])('runs %s on an MCP server with metadata and filters', async (method, name, params, response, result) => {
  const client = { [name]: vi.fn(() => response) };
  const data = {
    operation: { method, name: 'n', uri: 'u', arguments: { a: 5n, b: null } },
    meta: { key: 1n },
    server: { timeout: 9 },
    allows: (_, item) => item !== 'hidden',
  };
  expect(
    await runOperation(client, data, { create: ({ content, contentType }) => `${contentType} ${content}` }),
  ).toEqual(result);
  expect(client[name]).toHaveBeenCalledWith({ ...params, _meta: { key: '1' } }, { timeout: 9 });
});
