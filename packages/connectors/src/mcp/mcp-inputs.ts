/**
 * Reads the input `data` of the MCP remote client connector. It gives the server, the operation, and the allowed tools, resources
 * and prompts (spec 34 §6.5).
 */
import type { JsonObject } from '@grevy/client';
import { duration } from '../agent/agent-inputs.js';
import { ConnectorInputError } from '../errors.js';
import { type Input, input } from '../input.js';
import { isJsonObject } from '../json.js';
import { DEFAULT_MCP_TIMEOUT_MS } from '../limits.js';
import { readAuthentication } from '../outbound/rest-authentication.js';
import { readClientAuthentication } from './oauth-client.js';

export type McpOperation =
  | { readonly method: 'tools/list' | 'resources/list' | 'resources/templates/list' | 'prompts/list' }
  | { readonly method: 'resources/read'; readonly uri: string }
  | { readonly method: 'tools/call' | 'prompts/get'; readonly name: string; readonly arguments: JsonObject };

export interface McpInputs {
  readonly transport: 'http' | 'sse';
  readonly server: ReturnType<typeof readServer>;
  readonly operation: McpOperation;
  /** The `_meta` of the request. */
  readonly meta: JsonObject | undefined;
  /** Whether a language model has chosen the call. If so, an invalid call is reported back to that model. */
  readonly isAgentTool: boolean;
  /**
   * Whether the element's filters allow the use of this tool, resource or prompt.
   * @param name for a resource, its URI or its URI template
   */
  allows(kind: 'tools' | 'resources' | 'prompts', name: string): boolean;
}

const TOOL_METHODS = ['tools/list', 'tools/call'] as const;
const METHODS = [
  ...TOOL_METHODS,
  'resources/list',
  'resources/templates/list',
  'resources/read',
  'prompts/list',
  'prompts/get',
] as const;

const entries = input.optional(input.context, {});
const names = input.optional(input.list(input.text), []);
const filter = input.object({ included: names, excluded: names });
const filters = input.object({ tools: filter, resources: filter, prompts: filter });

const authentication: typeof readAuthentication = (value, path) => {
  if (!isJsonObject(value)) return readAuthentication(value, path);
  const place = readClientAuthentication(value.clientAuthentication ?? null, `${path}.clientAuthentication`);
  return readAuthentication(value.type === 'none' ? null : { ...value, clientAuthentication: place }, path);
};

const SERVER = {
  headers: entries,
  timeout: input.optional(duration, DEFAULT_MCP_TIMEOUT_MS),
  authentication,
};
const readServer = input.object({ ...SERVER, url: input.text });

/**
 * Reads an operation, which an agent passes as `method` and `params`, and which a BPMN model states as `type` with further
 * fields.
 */
const readOperationFields = input.object({
  method: input.optional(input.text),
  params: input.object({ name: input.json, arguments: input.json }),
  type: input.optional(input.text),
  toolName: input.json,
  toolArguments: input.json,
  resourceUri: input.json,
  promptName: input.json,
  promptArguments: input.json,
});

function operationOf(methods: readonly McpOperation['method'][]): Input<McpOperation> {
  return (value, path) => {
    const { params, ...fields } = readOperationFields(value, path);
    const given = input.text(fields.method ?? fields.type ?? null, `${path}.method`);
    const method = methods.find((each) => each === given);
    if (method === undefined) {
      throw new ConnectorInputError(
        `In this mode, the MCP client does not have the operation '${given}'. It has ${methods.join(', ')}.`,
      );
    }
    if (method === 'resources/read')
      return { method, uri: input.text(fields.resourceUri, `${path}.resourceUri`) };
    if (method !== 'tools/call' && method !== 'prompts/get') return { method };
    const kind = method === 'tools/call' ? 'tool' : 'prompt';
    return {
      method,
      name: input.text(fields[`${kind}Name`] ?? params.name, `${path}.${kind}Name`),
      arguments: entries(fields[`${kind}Arguments`] ?? params.arguments, `${path}.${kind}Arguments`),
    };
  };
}

/**
 * Reads the MCP operation of an element that serves as an agent's tool. Only operations on MCP tools are accepted, because such
 * an element has no filters with which to restrict access to resources or prompts.
 */
const readToolOperation = operationOf(TOOL_METHODS);

const readUse = input.object({
  connectorMode: input.object({
    type: input.optional(input.choice('aiAgentTool', 'standalone'), 'aiAgentTool'),
    toolOperation: input.optional(readToolOperation),
    operation: input.optional(operationOf(METHODS)),
    toolModeFilters: filters,
    standaloneModeFilters: filters,
    meta: input.optional(input.context),
  }),
  // Older templates have no `connectorMode`, and give the operation here.
  operation: input.optional(readToolOperation),
  tools: filter,
});

const useOf: Input<Omit<McpInputs, 'transport' | 'server'>> = (value, path) => {
  const { connectorMode: mode, operation, tools } = readUse(value, path);
  return {
    operation:
      mode.toolOperation ??
      mode.operation ??
      operation ??
      readToolOperation(null, `${path}.connectorMode.toolOperation`),
    meta: mode.meta,
    isAgentTool: mode.type === 'aiAgentTool',
    allows: (kind, name) =>
      [
        mode.toolModeFilters[kind],
        mode.standaloneModeFilters[kind],
        ...(kind === 'tools' ? [tools] : []),
      ].every(
        ({ included, excluded }) =>
          (included.length === 0 || included.includes(name)) && !excluded.includes(name),
      ),
  };
};

const readTransport = input.object({
  transport: input.object({ type: input.choice('http', 'sse'), http: input.json, sse: input.json }),
});

export const readMcpInputs: Input<McpInputs> = (value, path) => {
  const { transport } = readTransport(value, path);
  const server = readServer(transport[transport.type], `${path}.transport.${transport.type}`);
  return { transport: transport.type, server, ...useOf(value, path) };
};

const readConnection = input.object({ connection: input.object({ ...SERVER, sseUrl: input.text }) });

/** Reads the inputs of the Camunda 8.8 template, whose only transport is SSE. */
export const readSseInputs: Input<McpInputs> = (value, path) => {
  const { sseUrl: url, ...server } = readConnection(value, path).connection;
  return { transport: 'sse', server: { ...server, url }, ...useOf(value, path) };
};
