/** Calls a remote MCP server with the official SDK, in one session for each job (spec 34 §6.5). */
import { CLIENT_VERSION } from '@grevy/client';
import { messageOf } from '@grevy/protocol/message-of';
import { Client, SSEClientTransport, StreamableHTTPClientTransport } from '@modelcontextprotocol/client';
import { type ConnectorContext, defineConnector } from '../connector.js';
import { ConnectorError } from '../errors.js';
import { plainText } from '../json.js';
import { MAX_MCP_LIST_PAGES, MCP_SESSION_END_TIMEOUT_MS } from '../limits.js';
import type { Network } from '../network/network.js';
import { authenticate, credentialsBelow } from '../outbound/rest-authentication.js';
import { RestRequest } from '../outbound/rest-request.js';
import { type McpInputs, readMcpInputs, readSseInputs } from './mcp-inputs.js';
import { filteredCall, runOperation } from './mcp-operations.js';

export const MCP_REMOTE_CLIENT = defineConnector({
  type: 'io.camunda.agenticai:mcpremoteclient:1',
  inputs: { data: readMcpInputs },
  credentials: credentialsBelow('data.transport.*.authentication'),
  execute: async ({ data }, context) =>
    filteredCall(data) ?? inSession(data, context, (client) => runOperation(client, data, context.documents)),
});

export const MCP_SSE_CLIENT = defineConnector({
  ...MCP_REMOTE_CLIENT,
  type: 'io.camunda.agenticai:mcpremoteclient:0',
  inputs: { data: readSseInputs },
  credentials: credentialsBelow('data.connection.authentication'),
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
    // The original error is kept, because the SDK wraps what `fetch` throws, and the reason for a refused address would be lost.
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
      listMaxPages: MAX_MCP_LIST_PAGES,
      // The SDK's logging is switched off, because it would write the server's messages to the console without masking.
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
    // A failure to end the session is ignored. The session then expires on the server, and the job keeps its result.
    if (transport instanceof StreamableHTTPClientTransport)
      await within(MCP_SESSION_END_TIMEOUT_MS, transport.terminateSession()).catch(() => undefined);
    await client.close();
    await transport.close();
  }
}

/**
 * Applies a timeout to `work`. The SDK's own timeout covers its requests, but not opening an event stream or ending a session.
 */
function within<T>(timeoutMs: number, work: Promise<T>): Promise<T> {
  let timer: NodeJS.Timeout | undefined;
  const timeout = new Promise<never>((_resolve, reject) => {
    timer = setTimeout(() => reject(new Error(`There was no response within ${timeoutMs} ms.`)), timeoutMs);
  });
  return Promise.race([work, timeout]).finally(() => clearTimeout(timer));
}
