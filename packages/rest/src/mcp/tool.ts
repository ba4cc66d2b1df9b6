/** Defines an MCP tool, which offers an operation of the REST API to a language model under a name and a description. */
import type { Tool as ToolListing } from '@modelcontextprotocol/server';
import type { Call } from '../call.js';
import type { Operation } from '../operation.js';
import { checkPermission } from '../permissions.js';
import { problemOf } from '../problem.js';
import type { RestResponse } from '../response.js';
import { callOperation } from './call-operation.js';
import { inputSchemaOf } from './input-schema.js';
import { argumentsIn, type ToolArguments } from './tool-arguments.js';

/**
 * Runs a tool.
 * @throws the same errors as an operation
 */
export type RunTool = (operation: Operation, given: ToolArguments, call: Call) => Promise<RestResponse>;

interface Definition {
  readonly name: string;
  readonly description: string;
  /** The operation whose parameters and body properties are the tool's arguments. */
  readonly operation: Operation;
  /** The implementation of a tool that does more than call its operation. */
  readonly run?: RunTool;
  /** The schemas of optional arguments that only `run` reads. */
  readonly moreArguments?: Readonly<
    Record<
      string,
      { readonly type: string; readonly description?: string; readonly items?: { readonly type: string } }
    >
  >;
  /** Advice for the language model if the result is too large. */
  readonly ifTooLarge?: string;
  /** Whether the tool is listed only for callers who have the role and the permission of its operation. */
  readonly isRestricted?: true;
}

export interface Tool {
  readonly listing: ToolListing;
  readonly writes: boolean;
  readonly ifTooLarge: string;
  isListedFor(call: Call): boolean;
  /**
   * Runs the tool.
   * @param message the whole `tools/call` request
   */
  run(message: Uint8Array, call: Call): Promise<RestResponse>;
}

export function tool(definition: Definition): Tool {
  const { name, description, operation, run = callOperation, ifTooLarge, isRestricted } = definition;
  const { writes } = operation;
  return {
    listing: {
      name,
      description,
      inputSchema: { ...inputSchemaOf(operation, definition.moreArguments), type: 'object' },
      annotations: { readOnlyHint: !writes },
    },
    writes,
    ifTooLarge: ifTooLarge ?? `The user can get it with ${operation.method} /v2${operation.path}.`,
    isListedFor: (call) =>
      !(writes && call.services.isReadOnly) && (isRestricted !== true || isAllowed(operation, call)),
    run: (message, call) => run(operation, argumentsIn(message), call),
  };
}

export function isAllowed(operation: Operation, call: Call): boolean {
  try {
    call.checkRole(operation.leastRole);
    checkPermission(operation, call);
    return true;
  } catch (error) {
    if (problemOf(error).status === 403) return false;
    throw error;
  }
}
