/** Runs one job of an agent, whether sub-process or task: it computes the next step from the memory and the tools' results. */
import { isJsonObject } from '../json.js';
import { MAX_TOOL_CALLS_PER_ANSWER } from '../limits.js';
import { finalError, modelError } from './agent-errors.js';
import type { AgentData } from './agent-inputs.js';
import { discoveredServer, discoveryCall, discoveryId, toolsOfServer } from './mcp-tools.js';
import type { Memory } from './memory.js';
import {
  type Message,
  openToolCalls,
  type ToolCall,
  type UserMessage,
  withSystemPrompt,
} from './messages.js';
import { type AgentJob, type AnsweredCall, askModel } from './model-calls.js';
import { type ElementCall, elementCall, type Tool } from './tool.js';
import { errorMessage, resultMessage, type ToolResults } from './tool-results.js';
import type { Toolbox } from './toolbox.js';

export interface AgentStep {
  readonly memory: Memory;
  /** The elements to activate. If there are none, the agent has its final answer. */
  readonly calls: readonly ElementCall[];
  /**
   * The call of the language model, with its answer. It is undefined if this step made no call, which happens while the agent
   * first asks its MCP servers for their tools.
   */
  readonly answered?: AnsweredCall;
}

/** Returns the ids of the tool calls whose results the agent still lacks. */
export function missingResults(memory: Memory, { contents }: ToolResults): readonly string[] {
  const awaited = [
    ...memory.discovering.map(discoveryId),
    ...openToolCalls(memory.messages).map(({ id }) => id),
  ];
  return awaited.filter((id) => !contents.has(id));
}

/** Adds a result for each open tool call to the memory. A call without a result is recorded as cancelled. */
export function withResults(memory: Memory, { contents }: ToolResults): Memory {
  const discovered = memory.discovering.flatMap((elementId) => {
    const content = contents.get(discoveryId(elementId));
    return content === undefined ? [] : [discoveredServer(elementId, content)];
  });
  const mcpNames = new Set(memory.mcpServers.flatMap(toolsOfServer).map(({ name }) => name));
  const results = openToolCalls(memory.messages).map((call) =>
    resultMessage(call, contents.get(call.id), mcpNames.has(call.name)),
  );
  return {
    ...memory,
    discovering: [],
    mcpServers: [...memory.mcpServers, ...discovered],
    messages: [...memory.messages, ...results],
  };
}

/** Computes the agent's next step. Tool calls that have no result yet count as cancelled. */
export async function nextStep(
  loaded: Memory,
  results: ToolResults,
  toolbox: Toolbox,
  agent: AgentJob,
): Promise<AgentStep> {
  checkContinuation(loaded, results, toolbox, agent);
  const memory = { ...withResults(loaded, results), toolElementIds: toolbox.elementIds };
  const servers = memory.mcpServers.filter(({ elementId }) => toolbox.gatewayIds.includes(elementId));
  const isNewTurn = openToolCalls(loaded.messages).length === 0;
  const discovering = toolbox.gatewayIds.filter((id) => !servers.some(({ elementId }) => elementId === id));
  if (isNewTurn && discovering.length > 0)
    return { memory: { ...memory, discovering }, calls: discovering.map(discoveryCall) };
  const messages = [
    ...withSystemPrompt(memory.messages, agent.data.systemPrompt.prompt),
    ...(isNewTurn ? [userMessage(agent.data.userPrompt)] : []),
    ...results.events,
  ];
  return converse({ ...memory, messages }, [...toolbox.tools, ...servers.flatMap(toolsOfServer)], agent);
}

/**
 * Calls the language model until it gives an answer or a valid tool call. An invalid call is reported back to it. `askModel` ends
 * the loop at its limit.
 */
async function converse(first: Memory, tools: readonly Tool[], agent: AgentJob): Promise<AgentStep> {
  for (let memory = first; ;) {
    const answered = await askModel(memory, tools, agent);
    const { toolCalls } = answered.answer;
    if (toolCalls.length > MAX_TOOL_CALLS_PER_ANSWER) {
      throw modelError(
        'FAILED_MODEL_CALL',
        `The language model asked for ${toolCalls.length} tool calls at once, but at most ${MAX_TOOL_CALLS_PER_ANSWER} are made (MAX_TOOL_CALLS_PER_ANSWER).`,
      );
    }
    const { calls, refusals } = checkedCalls(toolCalls, tools);
    memory = { ...answered.memory, messages: [...answered.memory.messages, ...refusals] };
    if (calls.length > 0 || refusals.length === 0) return { memory, calls, answered };
  }
}

function checkedCalls(toolCalls: readonly ToolCall[], tools: readonly Tool[]) {
  const calls: ElementCall[] = [];
  const refusals: Message[] = [];
  for (const call of toolCalls) {
    const tool = tools.find(({ name }) => name === call.name);
    if (tool === undefined) refusals.push(errorMessage(call, `There is no tool named '${call.name}'.`));
    else if (isJsonObject(call.arguments)) calls.push(elementCall(tool, call.id, call.arguments));
    else refusals.push(errorMessage(call, 'The arguments of the call are not a valid JSON object.'));
  }
  return { calls, refusals };
}

function checkContinuation(
  { savedBy, toolElementIds }: Memory,
  results: ToolResults,
  toolbox: Toolbox,
  { context: { job } }: AgentJob,
): void {
  if (savedBy === undefined && results.contents.size > 0) {
    throw finalError(
      'TOOL_CALL_RESULTS_ON_EMPTY_CONTEXT',
      "The agent has results of tool calls, but no conversation in which they were asked for. Check the mapping of the agent's context.",
    );
  }
  const isMigrated =
    savedBy?.processInstanceKey === job.processInstanceKey &&
    savedBy.processDefinitionKey !== job.processDefinitionKey;
  const missing = isMigrated ? toolElementIds.filter((id) => !toolbox.elementIds.includes(id)) : [];
  if (missing.length === 0) return;
  throw finalError(
    'MIGRATION_MISSING_TOOLS',
    `The instance was migrated to a model without these tools of the running conversation: ${missing.join(', ')}. Migrate it to a model that has them.`,
  );
}

function userMessage({ prompt, documents }: AgentData['userPrompt']): UserMessage {
  if (documents.length > 0) return { role: 'user', text: prompt, documents };
  if (prompt.trim() !== '') return { role: 'user', text: prompt };
  throw finalError(
    'NO_USER_MESSAGE_CONTENT',
    "The input 'data.userPrompt.prompt' is empty, and there is no document. An expression gives null if one of its variables is missing.",
  );
}
