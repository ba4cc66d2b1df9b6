/** A tool as the language model sees it, and the element that runs it (spec 34 §6.2). */
import { createHash } from 'node:crypto';
import type { JsonObject } from '@grevy/client';
import { MAX_TOOL_NAME_CHARACTERS } from '../limits.js';

export interface Tool {
  readonly name: string;
  readonly description: string;
  /** The JSON Schema of the tool's arguments. */
  readonly inputSchema: JsonObject;
  readonly elementId: string;
  /** The tool's name on the MCP server, if its element is an MCP gateway. */
  readonly mcpName?: string;
}

/** The value of the variable `toolCall`. `_meta.name` is the id of the element to activate. */
export type ElementCall = JsonObject & { readonly _meta: { readonly id: string; readonly name: string } };

export function elementCall(tool: Tool, id: string, given: JsonObject): ElementCall {
  const { elementId, mcpName } = tool;
  const fields =
    mcpName === undefined ? given : { method: 'tools/call', params: { name: mcpName, arguments: given } };
  // `_meta` comes last, so that no argument from the language model can override the element to activate.
  return { ...fields, _meta: { id, name: elementId } };
}

/**
 * Converts a name to a valid tool name. Providers allow fewer characters than BPMN ids and MCP do, so a changed name gets a hash
 * to stay unique.
 */
export function toolName(wanted: string): string {
  const allowed = wanted.replace(/[^\w-]/g, '_');
  if (allowed === wanted && wanted.length <= MAX_TOOL_NAME_CHARACTERS) return wanted;
  const hash = `_${createHash('sha256').update(wanted).digest('hex').slice(0, 8)}`;
  return allowed.slice(0, MAX_TOOL_NAME_CHARACTERS - hash.length) + hash;
}
