/**
 * The memory that an agent keeps between its jobs. It is stored in the agent's context, or in a document that the context refers
 * to (ADR 161).
 */
import { randomUUID } from 'node:crypto';
import type { JsonObject, JsonValue } from '@grevy/client';
import type { ConnectorContext } from '../connector.js';
import { ConnectorInputError } from '../errors.js';
import type { Documents } from '../gateway/documents.js';
import { input } from '../input.js';
import { isJsonObject, jsonText, parseJson } from '../json.js';
import { MAX_CONVERSATION_VARIABLE_BYTES } from '../limits.js';
import type { AgentData } from './agent-inputs.js';
import { contentOf, type Message, readMessage } from './messages.js';
import { type McpServer, readMcpServer } from './mcp-tools.js';

export interface Memory {
  readonly id: string;
  /** The number of jobs that have saved the agent's memory. The monitor uses it to find the newest version of the memory. */
  readonly revision: number;
  /** Identifies the job that saved the memory. It is undefined in a new conversation. */
  readonly savedBy: ReturnType<typeof readAuthor> | undefined;
  readonly metrics: ReturnType<typeof readMetrics>;
  /** The ids of the elements that were the agent's tools when the memory was saved. */
  readonly toolElementIds: readonly string[];
  /** The MCP gateway elements that were activated to list their tools and have not responded yet. */
  readonly discovering: readonly string[];
  readonly mcpServers: readonly McpServer[];
  readonly messages: readonly Message[];
}

type Storage = AgentData['memory']['storage'];

const readAuthor = input.object({
  elementId: input.text,
  elementInstanceKey: input.text,
  processInstanceKey: input.text,
  processDefinitionKey: input.text,
});
const readMetrics = input.object({
  modelCalls: input.number,
  tokenUsage: input.object({ inputTokenCount: input.number, outputTokenCount: input.number }),
});
const readContext = input.object({
  agentConversationId: input.text,
  revision: input.number,
  savedBy: readAuthor,
  metrics: readMetrics,
  toolElementIds: input.list(input.text),
  discovering: input.list(input.text),
  conversation: input.context,
});
const readConversation = input.object({
  messages: input.list(readMessage),
  mcpServers: input.optional(input.list(readMcpServer)),
  // A stored long conversation may have its servers under this name.
  gateways: input.optional(input.list(readMcpServer), []),
});

export function newMemory(): Memory {
  return {
    id: randomUUID(),
    revision: 0,
    savedBy: undefined,
    metrics: { modelCalls: 0, tokenUsage: { inputTokenCount: 0, outputTokenCount: 0 } },
    toolElementIds: [],
    discovering: [],
    mcpServers: [],
    messages: [],
  };
}

/**
 * Loads the agent's memory from its context. An empty context starts a new conversation.
 * @param path the name of the input, for error messages
 */
export async function loadMemory(value: JsonValue, path: string, documents: Documents): Promise<Memory> {
  if (value === null || value === '' || (isJsonObject(value) && Object.keys(value).length === 0))
    return newMemory();
  if (!isJsonObject(value) || value.agentConversationId === undefined) {
    throw new ConnectorInputError(
      `Expected the input '${path}' to be empty, or the 'context' in the result of one of Grevy's agents, such as =agent.context.`,
    );
  }
  const { agentConversationId: id, conversation, ...context } = readContext(value, path);
  const stored =
    conversation.document === undefined
      ? conversation
      : parseJson((await documents.read(conversation.document)).content.toString());
  const { messages, mcpServers, gateways } = readConversation(stored, `${path}.conversation`);
  return { id, ...context, messages, mcpServers: mcpServers ?? gateways };
}

/** Saves the memory as a new revision, and returns the agent's context, which contains it or refers to it. */
export async function saveMemory(
  memory: Memory,
  storage: Storage,
  { job, documents }: ConnectorContext,
): Promise<JsonObject> {
  const { elementId, elementInstanceKey, processInstanceKey, processDefinitionKey } = job;
  const { id, revision, metrics, toolElementIds, discovering } = memory;
  const content = conversationJson(memory);
  return {
    agentConversationId: id,
    revision: revision + 1,
    savedBy: { elementId, elementInstanceKey, processInstanceKey, processDefinitionKey },
    metrics,
    toolElementIds,
    discovering,
    conversation:
      storage.type === 'in-process'
        ? parseJson(content)
        : { document: await store(content, storage, documents) },
  };
}

function conversationJson({ messages, mcpServers }: Memory): string {
  const written = messages.map((message) => ({ ...message, text: undefined, content: contentOf(message) }));
  return jsonText({ messages: written, mcpServers });
}

/** Throws if the memory is too large, so that no call is paid for whose answer could not be stored. */
export function checkMemorySize({ messages, mcpServers }: Memory, storage: Storage): void {
  if (storage.type !== 'in-process') return;
  const bytes = Buffer.byteLength(jsonText({ messages, mcpServers }));
  if (bytes <= MAX_CONVERSATION_VARIABLE_BYTES) return;
  throw new ConnectorInputError(
    `The conversation has ${bytes} bytes, but at most ${MAX_CONVERSATION_VARIABLE_BYTES} are kept in a variable (MAX_CONVERSATION_VARIABLE_BYTES). ` +
      "Set the input 'data.memory.storage.type' to camunda-document, or let the tools return less.",
    { code: 'RESULT_TOO_LARGE' },
  );
}

/**
 * Stores the conversation in a new document. The previous document is not overwritten: if this job is replaced by another before
 * it completes, the new job continues from the previous document.
 */
function store(content: string, storage: Storage, documents: Documents): Promise<JsonObject> {
  const { timeToLive, customProperties } = storage;
  return documents.create({
    content,
    contentType: 'application/json',
    fileName: 'conversation.json',
    expiresAt: timeToLive === undefined ? undefined : new Date(Date.now() + timeToLive).toISOString(),
    customProperties,
  });
}
