/**
 * Declares an endpoint of the Model Context Protocol (spec 33 §4, ADR 50). The MCP server itself is loaded on the first request.
 */
import type { IncomingMessage } from 'node:http';
import { isFromOtherOrigin } from '@grevy/runtime';
import { fileBody } from '../http/request-body.js';
import { type Operation, operation } from '../operation.js';
import { forbidden, notFound, Problem } from '../problem.js';
import type { McpPath } from './mcp-path.js';

/**
 * Returns the operation that serves a request to an MCP endpoint.
 * @throws Problem if the endpoint is disabled, or does not accept this request
 */
export function mcpOperation(
  path: McpPath,
  { method, headers }: IncomingMessage,
  isEnabled = false,
): Operation {
  if (!isEnabled) {
    throw notFound('The MCP server is disabled. Start the server with --mcp or camunda.mcp.enabled=true.');
  }
  if (isFromOtherOrigin(headers)) throw forbidden('A page of another origin may not use the MCP server.');
  if (method !== 'POST') {
    const detail = 'The MCP server has neither sessions nor event streams, so only POST is allowed here.';
    throw new Problem(405, 'Method Not Allowed', detail, { allow: 'POST' });
  }
  return operation({
    method,
    path,
    summary: 'One message of the Model Context Protocol',
    // The endpoint needs no permission, because each tool is checked like the operations that it calls.
    writes: false,
    permission: 'none',
    body: fileBody,
    response: { status: 200, contentType: 'application/json' },
    handle: async ({ body }, call) => {
      const { serveMcp } = await import('./mcp-server.js');
      return serveMcp(path, headers, body, call);
    },
  });
}
