/**
 * The tools behind an MCP gateway element. The agent activates the element once to list them, and then once for each call
 * (spec 34 §6.2).
 */
import type { JsonValue } from '@grevy/client';
import { input } from '../input.js';
import { isJsonList, isJsonObject, plainText } from '../json.js';
import { finalError } from './agent-errors.js';
import { type ElementCall, type Tool, toolName } from './tool.js';

export const readMcpServer = input.object({
  elementId: input.text,
  toolDefinitions: input.list(
    input.object({
      name: input.text,
      description: input.optional(input.text, ''),
      inputSchema: input.optional(input.context, { type: 'object', properties: {} }),
    }),
  ),
});

export type McpServer = ReturnType<typeof readMcpServer>;

export function discoveryId(elementId: string): string {
  return `MCP_toolsList_${elementId}`;
}

export function discoveryCall(elementId: string): ElementCall {
  return { method: 'tools/list', params: {}, _meta: { id: discoveryId(elementId), name: elementId } };
}

/**
 * Reads the tools that an MCP gateway element has listed.
 * @param result the element's `toolCallResult` for its discovery call
 */
export function discoveredServer(elementId: string, result: JsonValue): McpServer {
  if (isJsonObject(result) && isJsonList(result.toolDefinitions))
    return readMcpServer({ elementId, toolDefinitions: result.toolDefinitions }, 'toolCallResult');
  throw finalError(
    'AD_HOC_TOOL_DEFINITION_INVALID',
    `The gateway tool '${elementId}' was asked for its tools, but its toolCallResult has no list 'toolDefinitions'.`,
  );
}

export function toolsOfServer({ elementId, toolDefinitions }: McpServer): readonly Tool[] {
  return toolDefinitions.map(({ name, description, inputSchema }) => ({
    name: toolName(`MCP_${elementId}___${name}`),
    description,
    inputSchema,
    elementId,
    mcpName: name,
  }));
}

/** The text of an MCP result without its envelope; undefined if the value is no such result. */
export function mcpResultOf(result: JsonValue): { text: string; isError: boolean } | undefined {
  if (!isJsonObject(result) || !isJsonList(result.content)) return undefined;
  const parts = result.content.map((part) =>
    plainText(isJsonObject(part) && part.type === 'text' ? (part.text ?? '') : part),
  );
  const { structuredContent = '' } = result;
  return { text: parts.join('\n') || plainText(structuredContent), isError: result.isError === true };
}
