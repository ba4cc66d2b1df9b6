/** Lists and calls the tools of a remote MCP server with the official SDK, in one session for each job (spec 34 §6.5). */
import { CLIENT_VERSION, type JsonObject, type JsonValue } from '@grevy/client';
import { messageOf } from '@grevy/protocol/message-of';
import {
  Client,
  ProtocolError,
  ProtocolErrorCode,
  SSEClientTransport,
  StreamableHTTPClientTransport,
} from '@modelcontextprotocol/client';
import { type ConnectorContext, defineConnector } from '../connector.js';
import { ConnectorError, ConnectorInputError } from '../errors.js';
import type { Documents } from '../gateway/documents.js';
import { input } from '../input.js';
import { isJsonObject, jsonText, parseJson, plainText } from '../json.js';
import { MAX_MCP_TOOL_PAGES, MCP_SESSION_END_TIMEOUT_MS } from '../limits.js';
import type { Network } from '../network/network.js';
import { authenticate, credentialsBelow } from '../outbound/rest-authentication.js';
import { RestRequest } from '../outbound/rest-request.js';
import { type McpInputs, type McpOperation, readMcpInputs } from './mcp-inputs.js';

type ToolCall = Extract<McpOperation, { method: 'tools/call' }>;

const INVALID_PARAMS: number = ProtocolErrorCode.InvalidParams;

export const MCP_REMOTE_CLIENT = defineConnector({
  type: 'io.camunda.agenticai:mcpremoteclient:1',
  inputs: { data: readMcpInputs },
  credentials: credentialsBelow('data.transport.*.authentication'),
  async execute({ data }, context) {
    const { operation } = data;
    if (operation.method === 'tools/list')
      return inSession(data, context, (client) => listTools(client, data));
    if (data.allows(operation.name))
      return inSession(data, context, (client) => callTool(client, operation, data, context.documents));
    const reason = `The tool '${operation.name}' is not among the included tools of this element, or is excluded.`;
    if (data.isAgentTool) return failedCall(operation, reason);
    throw new ConnectorInputError(reason);
  },
});

async function inSession<T>(
  { transport: kind, server }: McpInputs,
  context: ConnectorContext,
  work: (client: Client) => Promise<T>,
): Promise<T> {
  const request = new RestRequest(server.url, true);
  for (const [name, value = null] of Object.entries(server.headers)) {
    if (value !== null) request.setHeader(name, plainText(value));
  }
  const forgetToken = await authenticate(request, server.authentication, {}, context);
  let networkFailure: unknown;
  const fetch: Network['fetch'] = async (url, init) => {
    // The SDK wraps what `fetch` throws, and the reason for a refused address would be lost.
    const response = await context.network.fetch(url, init).catch((error: unknown) => {
      networkFailure = error;
      throw error;
    });
    if (response.status === 401) forgetToken?.();
    return response;
  };
  const options = { fetch, requestInit: { headers: request.headers } };
  const transport =
    kind === 'http'
      ? new StreamableHTTPClientTransport(request.url, options)
      : // oxlint-disable-next-line typescript/no-deprecated -- Models choose this transport for servers that have no other.
        new SSEClientTransport(request.url, options);
  const client = new Client(
    { name: 'grevy-connectors', version: CLIENT_VERSION },
    {
      versionNegotiation: { mode: kind === 'http' ? 'auto' : 'legacy' },
      listMaxPages: MAX_MCP_TOOL_PAGES,
      // The SDK would write what the server sent to the console, without masking.
      logger: {},
    },
  );
  try {
    await within(server.timeout, client.connect(transport, { timeout: server.timeout }));
    return await work(client);
  } catch (error) {
    if (networkFailure instanceof ConnectorError) throw networkFailure;
    if (error instanceof ConnectorError) throw error;
    const message = `The request to the MCP server ${request.url.host} failed: ${messageOf(error)}`;
    throw new ConnectorError(message, { code: 'MCP_CLIENT_ERROR', cause: error });
  } finally {
    // A session that cannot be ended expires on the server, and must not cost the result.
    if (transport instanceof StreamableHTTPClientTransport)
      await within(MCP_SESSION_END_TIMEOUT_MS, transport.terminateSession()).catch(() => undefined);
    await client.close();
    await transport.close();
  }
}

/** The SDK's timeout covers its requests, but not the opening of an event stream or the end of a session. */
function within<T>(timeoutMs: number, work: Promise<T>): Promise<T> {
  let timer: NodeJS.Timeout | undefined;
  const timeout = new Promise<never>((_resolve, reject) => {
    timer = setTimeout(() => reject(new Error(`There was no response within ${timeoutMs} ms.`)), timeoutMs);
  });
  return Promise.race([work, timeout]).finally(() => clearTimeout(timer));
}

async function listTools(client: Client, data: McpInputs): Promise<object> {
  const { tools } = await client.listTools(undefined, { timeout: data.server.timeout });
  const toolDefinitions = tools
    .filter(({ name }) => data.allows(name))
    .map(({ name, title, description, inputSchema }) => ({ name, title, description, inputSchema }));
  return { toolDefinitions };
}

async function callTool(
  client: Client,
  call: ToolCall,
  data: McpInputs,
  documents: Documents,
): Promise<object> {
  // The SDK has only doubles. A string keeps all the digits of a larger integer.
  const text = JSON.stringify(call.arguments, (_key, value: unknown) =>
    typeof value === 'bigint' ? String(value) : value,
  );
  const params = { name: call.name, arguments: input.context(parseJson(text), 'arguments') };
  try {
    const result = await client.callTool(params, { timeout: data.server.timeout });
    const content: JsonValue[] = [];
    for (const part of result.content) content.push(await withDocument(parseJson(jsonText(part)), documents));
    return {
      name: call.name,
      content,
      structuredContent: result.structuredContent,
      isError: result.isError === true,
    };
  } catch (error) {
    const isWrongCall = error instanceof ProtocolError && error.code === INVALID_PARAMS;
    if (isWrongCall && data.isAgentTool) return failedCall(call, error.message);
    throw error;
  }
}

/** Images, sound and files become documents: as base64 they would fill the variables and the model's context. */
async function withDocument(part: JsonValue, documents: Documents): Promise<JsonValue> {
  if (!isJsonObject(part)) return part;
  const { data, blob = data, mimeType } = isJsonObject(part.resource) ? part.resource : part;
  if (typeof blob !== 'string') return part;
  const contentType = typeof mimeType === 'string' ? mimeType : undefined;
  return {
    type: 'document',
    document: await documents.create({ content: Buffer.from(blob, 'base64'), contentType }),
  };
}

function failedCall({ name }: ToolCall, text: string): JsonObject {
  return { name, content: [{ type: 'text', text }], isError: true };
}
