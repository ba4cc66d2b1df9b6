/** The operations of the MCP client on tools, resources and prompts, and their responses (spec 34 §6.5). */
import type { JsonObject } from '@grevy/client';
import { type Client, ProtocolError, ProtocolErrorCode } from '@modelcontextprotocol/client';
import { ConnectorInputError } from '../errors.js';
import type { Documents } from '../gateway/documents.js';
import { input } from '../input.js';
import { isJsonObject, jsonText, parseJson, plainText } from '../json.js';
import type { McpInputs } from './mcp-inputs.js';

const INVALID_PARAMS: number = ProtocolErrorCode.InvalidParams;

/**
 * Applies the element's filters before the server is called.
 * @returns a response for an agent that has called a forbidden tool, or undefined if the call may proceed
 * @throws ConnectorInputError if the BPMN model itself names something that is filtered out
 */
export function filteredCall(data: McpInputs): JsonObject | undefined {
  const { operation } = data;
  if (!('uri' in operation) && !('name' in operation)) return undefined;
  const [kind, name] =
    'uri' in operation
      ? (['resource', operation.uri] as const)
      : ([operation.method === 'tools/call' ? 'tool' : 'prompt', operation.name] as const);
  if (data.allows(`${kind}s`, name)) return undefined;
  const reason = `The ${kind} '${name}' is not among the included ${kind}s of this element, or is excluded.`;
  if (data.isAgentTool && kind === 'tool') return failedCall(name, reason);
  throw new ConnectorInputError(reason);
}

export async function runOperation(client: Client, data: McpInputs, documents: Documents): Promise<object> {
  const { operation } = data;
  const meta = data.meta && { _meta: withoutBigints(data.meta) };
  const options = { timeout: data.server.timeout };
  switch (operation.method) {
    case 'tools/list': {
      const { tools } = await client.listTools(meta, options);
      const toolDefinitions = tools
        .filter(({ name }) => data.allows('tools', name))
        .map(({ name, title, description, inputSchema }) => ({ name, title, description, inputSchema }));
      return { toolDefinitions };
    }
    case 'tools/call': {
      const { name } = operation;
      try {
        const params = { ...meta, name, arguments: withoutBigints(operation.arguments) };
        const { content: parts, structuredContent, isError } = await client.callTool(params, options);
        const content = await Array.fromAsync(parts, (part) => withDocument(part, documents));
        return { name, content, structuredContent, isError: isError === true };
      } catch (error) {
        const isWrongCall = error instanceof ProtocolError && error.code === INVALID_PARAMS;
        if (isWrongCall && data.isAgentTool) return failedCall(name, error.message);
        throw error;
      }
    }
    case 'resources/list': {
      const { resources } = await client.listResources(meta, options);
      return { resources: resources.filter(({ uri }) => data.allows('resources', uri)) };
    }
    case 'resources/templates/list': {
      const { resourceTemplates: all } = await client.listResourceTemplates(meta, options);
      return { resourceTemplates: all.filter(({ uriTemplate }) => data.allows('resources', uriTemplate)) };
    }
    case 'resources/read': {
      const { contents } = await client.readResource({ ...meta, uri: operation.uri }, options);
      return {
        contents: await Array.fromAsync(contents, async (part) => ({
          uri: part.uri,
          mimeType: part.mimeType ?? null,
          ...(await withDocument(part, documents)),
        })),
      };
    }
    case 'prompts/list': {
      const { prompts } = await client.listPrompts(meta, options);
      return { prompts: prompts.filter(({ name }) => data.allows('prompts', name)) };
    }
    case 'prompts/get': {
      const params = { ...meta, name: operation.name, arguments: asStrings(operation.arguments) };
      const { description, messages } = await client.getPrompt(params, options);
      return {
        description,
        messages: await Array.fromAsync(messages, async ({ role, content }) => ({
          role,
          content: await withDocument(content, documents),
        })),
      };
    }
  }
}

/** Converts bigints to strings, which keep all their digits. The MCP SDK supports only doubles. */
function withoutBigints(given: JsonObject): JsonObject {
  const text = JSON.stringify(given, (_key, value: unknown) =>
    typeof value === 'bigint' ? String(value) : value,
  );
  return input.context(parseJson(text), 'arguments');
}

/** Converts the values to strings, because the arguments of a prompt can only be strings. */
function asStrings(given: JsonObject): Record<string, string> {
  return Object.fromEntries(
    Object.entries(given).flatMap(([name, value]) => (value === null ? [] : [[name, plainText(value)]])),
  );
}

/** Stores images, audio and files as documents. As base64, they would fill the variables and the language model's context. */
async function withDocument(given: object, documents: Documents): Promise<JsonObject> {
  const part = input.context(parseJson(jsonText(given)), 'content');
  const { data, blob = data, mimeType } = isJsonObject(part.resource) ? part.resource : part;
  if (typeof blob !== 'string') return part;
  const contentType = typeof mimeType === 'string' ? mimeType : undefined;
  return {
    type: 'document',
    document: await documents.create({ content: Buffer.from(blob, 'base64'), contentType }),
  };
}

function failedCall(name: string, text: string): JsonObject {
  return { name, content: [{ type: 'text', text }], isError: true };
}
