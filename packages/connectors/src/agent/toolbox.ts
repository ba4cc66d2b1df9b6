/** The tools that an ad-hoc sub-process offers, read from the deployed model with the engine's own reader (spec 34 §6.2). */
import { readDeployedBpmn } from '@grevy/bpmn';
import type { JsonObject, JsonValue } from '@grevy/client';
import { toJson } from '@grevy/feel';
import type { DeployedElement, DeployedModel } from '../gateway/deployed-model.js';
import { input } from '../input.js';
import { jsonText, parseJson } from '../json.js';
import { finalError } from './agent-errors.js';
import { type Tool, toolName } from './tool.js';

export interface Toolbox {
  readonly tools: readonly Tool[];
  /** The ids of the MCP gateway elements, each of which stands for the tools of one MCP server. */
  readonly gatewayIds: readonly string[];
  /** The IDs of all BPMN elements that the agent can activate: the tools, and the elements that stand for MCP servers. */
  readonly elementIds: readonly string[];
}

export const EMPTY_TOOLBOX: Toolbox = { tools: [], gatewayIds: [], elementIds: [] };

const GATEWAY_TYPE = 'io.camunda.agenticai.gateway.type';
const PARAMETER = /^toolCall\.([^.]+)$/;
const JSON_TYPES = ['string', 'number', 'integer', 'boolean', 'array', 'object', 'null'];
const TOOLBOXES = new WeakMap<DeployedElement, Toolbox>();

const readParameter = input.object({
  name: input.text,
  description: input.optional(input.text),
  type: input.optional(input.text),
  schema: input.optional(input.context, {}),
  options: input.object({ required: input.optional(input.boolean, true) }),
});
/** Reads one entry of the variable `adHocSubProcessElements` (spec 30 §4.6). */
const readDescription = input.object({
  elementId: input.text,
  elementName: input.optional(input.text),
  documentation: input.optional(input.text),
  properties: input.optional(input.context, {}),
  parameters: input.optional(input.list(readParameter), []),
});

type Description = ReturnType<typeof readDescription>;

export function toolboxOf(model: DeployedModel, subProcessId: string): Toolbox {
  const subProcess = model.element(subProcessId);
  if (subProcess?.xml.localName !== 'adHocSubProcess') throw notFound(subProcessId);
  return TOOLBOXES.getOrInsertComputed(subProcess, () => buildToolbox(descriptionsOf(model, subProcessId)));
}

function descriptionsOf(model: DeployedModel, id: string): readonly Description[] {
  const read = readDeployedBpmn({ name: 'model.bpmn', bytes: model.bytes });
  if (!read.ok) throw unreadable(id, read.block);
  const found = read.processes.map(({ elementsById }) => elementsById.get(id)).find(Boolean);
  const subProcess = found?.elementType === 'MULTI_INSTANCE_BODY' ? found.innerActivity : found;
  if (subProcess?.elementType !== 'AD_HOC_SUB_PROCESS') throw notFound(id);
  const written = toJson(subProcess.elementDescriptions);
  if (!written.ok) throw unreadable(id, written.failure);
  return input.list(readDescription)(parseJson(written.json), 'adHocSubProcessElements');
}

function buildToolbox(descriptions: readonly Description[]): Toolbox {
  return {
    tools: descriptions.filter((each) => !isGateway(each)).map(toolOf),
    gatewayIds: descriptions.filter(isGateway).map(({ elementId }) => elementId),
    elementIds: descriptions.map(({ elementId }) => elementId),
  };
}

function isGateway({ elementId, properties }: Description): boolean {
  const type = properties[GATEWAY_TYPE];
  if (type === undefined || type === 'mcpClient') return type !== undefined;
  throw invalid(elementId, `its gateway type is ${jsonText(type)}, and Grevy has only mcpClient`);
}

function toolOf(description: Description): Tool {
  const { elementId, elementName, documentation } = description;
  return {
    name: toolName(elementId),
    description: documentation ?? elementName ?? elementId,
    inputSchema: inputSchemaOf(description),
    elementId,
  };
}

function inputSchemaOf({ elementId, parameters }: Description): JsonObject {
  const properties = new Map<string, JsonValue>();
  const required = new Set<string>();
  for (const { name: path, description, type, schema, options } of parameters) {
    const name = PARAMETER.exec(path)?.[1];
    if (name === undefined || name === '_meta')
      throw invalid(elementId, `fromAi() has the value '${path}', but expects one such as toolCall.city`);
    if (type !== undefined && !JSON_TYPES.includes(type))
      throw invalid(elementId, `the type of '${path}' is '${type}', not one of ${JSON_TYPES.join(', ')}`);
    const property = {
      type: 'string',
      ...schema,
      ...(type && { type }),
      ...(description && { description }),
    };
    if (jsonText(properties.get(name) ?? property) !== jsonText(property))
      throw invalid(elementId, `two calls of fromAi() describe '${path}' differently`);
    properties.set(name, property);
    if (options.required) required.add(name);
  }
  return { type: 'object', properties: Object.fromEntries(properties), required: [...required] };
}

function invalid(elementId: string, reason: string): Error {
  return finalError('AD_HOC_TOOL_DEFINITION_INVALID', `The tool '${elementId}' is not valid: ${reason}.`);
}

function notFound(id: string): Error {
  return finalError(
    'AD_HOC_SUB_PROCESS_NOT_FOUND',
    `The model has no ad-hoc sub-process with the id '${id}'.`,
  );
}

function unreadable(id: string, reason: string): Error {
  return finalError('AD_HOC_SUB_PROCESS_XML_FETCH_ERROR', `The tools of '${id}' cannot be read: ${reason}`);
}
