/** One call of the language model within the agent's limits, and what the answer adds to its memory. */
import { randomUUID } from 'node:crypto';
import type { ConnectorContext } from '../connector.js';
import type { DeployedElement } from '../gateway/deployed-model.js';
import { MAX_WATCHED_AGENTS } from '../limits.js';
import { RecentCache } from '../recent-cache.js';
import { finalError } from './agent-errors.js';
import type { AgentData } from './agent-inputs.js';
import { withAttachments } from './attachments.js';
import { checkMemorySize, type Memory } from './memory.js';
import { type AssistantMessage, contextWindow, type Message, withSystemPrompt } from './messages.js';
import { type Answer, callModel } from './providers/call-model.js';
import type { LanguageModel } from './providers/language-model.js';
import type { Tool } from './tool.js';

export interface AgentJob {
  readonly provider: LanguageModel;
  readonly data: AgentData;
  readonly context: ConnectorContext;
}

export interface AnsweredCall extends Omit<Answer, 'message'> {
  /** The agent's memory, including the new answer. */
  readonly memory: Memory;
  readonly answer: AssistantMessage;
}

const JSON_INSTRUCTION = 'Give your final answer as one JSON object, without any other text.';

/**
 * The keys of the jobs that have called the language model. They are grouped by element instance and by the revision of the
 * agent's conversation memory.
 */
const CALLING_JOBS = new WeakMap<DeployedElement, RecentCache<string, Set<string>>>();

export async function askModel(
  memory: Memory,
  tools: readonly Tool[],
  agent: AgentJob,
): Promise<AnsweredCall> {
  const { provider, data, context } = agent;
  checkMemorySize(memory, data.memory.storage);
  countCall(memory, agent);
  const { format } = data.response;
  const window = contextWindow(withFormatInstruction(memory.messages, format), data.memory.contextWindowSize);
  const messages = await withAttachments(window, context);
  const { message, ...used } = await callModel(provider, { messages, tools, format }, context);
  const answer = withUniqueCallIds(message, memory.messages);
  const { modelCalls, tokenUsage } = memory.metrics;
  const metrics = {
    modelCalls: modelCalls + 1,
    tokenUsage: {
      inputTokenCount: tokenUsage.inputTokenCount + used.inputTokens,
      outputTokenCount: tokenUsage.outputTokenCount + used.outputTokens,
    },
  };
  return { memory: { ...memory, metrics, messages: [...memory.messages, answer] }, answer, ...used };
}

/**
 * Counts a call of the language model against the agent's limit. A BPMN event can cancel and replace the agent's job before the
 * job has saved its call count. Such interrupted calls are counted too, because otherwise a frequent timer event would cause
 * endless calls.
 */
function countCall({ metrics, revision }: Memory, { data, context: { element, job } }: AgentJob): void {
  const watched = CALLING_JOBS.getOrInsertComputed(element, () => new RecentCache(MAX_WATCHED_AGENTS));
  const jobs = watched.obtain(`${job.elementInstanceKey} ${revision}`, () => new Set());
  const replaced = jobs.size - Number(jobs.has(job.key));
  const { maxModelCalls } = data.limits;
  if (metrics.modelCalls + replaced >= maxModelCalls) {
    const lost = replaced === 0 ? '' : ` Events have interrupted ${replaced} of the calls.`;
    throw finalError(
      'MAXIMUM_NUMBER_OF_MODEL_CALLS_REACHED',
      `The agent has reached its limit of ${maxModelCalls} calls of the language model (data.limits.maxModelCalls).${lost}`,
    );
  }
  jobs.add(job.key);
}

/**
 * Adds an instruction to answer in JSON to the system prompt, if JSON is wanted but no schema is given. Without a schema,
 * Anthropic has no setting for JSON, and OpenAI requires that a message mentions JSON.
 */
function withFormatInstruction(
  messages: readonly Message[],
  { type, schema }: AgentData['response']['format'],
): readonly Message[] {
  const system = messages.find(({ role }) => role === 'system')?.text ?? '';
  if (type === 'text' || schema !== undefined || /json/i.test(system)) return messages;
  return withSystemPrompt(messages, `${system}\n\n${JSON_INSTRUCTION}`.trim());
}

/**
 * Gives each tool call a unique id. Results are matched to calls by id, but some servers send no ids, or the same ones in each
 * answer.
 */
function withUniqueCallIds(answer: AssistantMessage, earlier: readonly Message[]): AssistantMessage {
  const calls = earlier.flatMap((message) => (message.role === 'assistant' ? message.toolCalls : []));
  const taken = new Set(['', ...calls.map(({ id }) => id)]);
  const toolCalls = answer.toolCalls.map((call) => {
    const id = taken.has(call.id) ? `call_${randomUUID().replaceAll('-', '')}` : call.id;
    taken.add(id);
    return { ...call, id };
  });
  return { ...answer, toolCalls };
}
