/** The input `data` of the AI agent (spec 34 §6.1). */
import type { JsonObject, JsonValue } from '@grevy/client';
import { durationMs } from '../frame/expressions.js';
import { type Input, input, invalidInput } from '../input.js';
import { isJsonList, plainText } from '../json.js';
import { DEFAULT_CONTEXT_WINDOW_MESSAGES, DEFAULT_MODEL_CALLS } from '../limits.js';

export const positiveInteger: Input<number> = (value, path) => {
  const number = input.number(value, path);
  if (!Number.isInteger(number) || number < 1) throw invalidInput(path, 'a whole number from 1', value);
  return number;
};

export const duration: Input<number> = (value, path) =>
  durationMs(`the input '${path}'`, input.text(value, path));

/** Reads a prompt. A context or a list is sent as JSON. */
const prompt: Input<string> = (value) => (value === null ? '' : plainText(value));

/** Null items are allowed, because a form's file picker without a file gives null, also inside a list. */
const documents = input.optional(
  (value) => (isJsonList(value) ? value.flat() : [value]).filter((item) => item !== null),
  [],
);

const parameters = input.optional(input.context);
const limit = input.optional(positiveInteger);

const readFields = input.object({
  systemPrompt: input.object({ prompt, parameters }),
  userPrompt: input.object({ prompt, parameters, documents }),
  /** Only the agent task has the inputs `context` and `tools`. The sub-process does not. */
  context: input.json,
  tools: input.object({ containerElementId: input.optional(input.text), toolCallResults: input.json }),
  memory: input.object({
    storage: input.object({
      type: input.optional(input.choice('in-process', 'camunda-document'), 'in-process'),
      timeToLive: input.optional(duration),
      customProperties: input.optional(input.context),
    }),
    contextWindowSize: limit,
    maxMessages: limit,
  }),
  limits: input.object({ maxModelCalls: limit }),
  guardrails: input.object({ maxModelCalls: limit }),
  events: input.object({
    behavior: input.optional(input.choice('WAIT_FOR_TOOL_CALL_RESULTS', 'INTERRUPT_TOOL_CALLS')),
  }),
  response: input.object({
    format: input.object({
      type: input.optional(input.choice('text', 'json'), 'text'),
      parseJson: input.optional(input.boolean, false),
      schema: input.optional(input.context),
      schemaName: input.optional(input.text, 'Response'),
    }),
    includeAssistantMessage: input.optional(input.boolean, false),
    includeAgentContext: input.optional(input.boolean, true),
  }),
});

/**
 * Reads the agent's input `data`. The task's preview version gives its limits as `memory.maxMessages` and `guardrails`
 * (spec 34 §6.6).
 */
export function readAgentData(value: JsonValue, path: string) {
  const { systemPrompt, userPrompt, memory, limits, guardrails, ...others } = readFields(value, path);
  return {
    ...others,
    systemPrompt: { prompt: filledIn(systemPrompt.prompt, systemPrompt.parameters) },
    userPrompt: {
      prompt: filledIn(userPrompt.prompt, userPrompt.parameters),
      documents: userPrompt.documents,
    },
    memory: {
      storage: memory.storage,
      contextWindowSize: memory.contextWindowSize ?? memory.maxMessages ?? DEFAULT_CONTEXT_WINDOW_MESSAGES,
    },
    limits: { maxModelCalls: limits.maxModelCalls ?? guardrails.maxModelCalls ?? DEFAULT_MODEL_CALLS },
  };
}

/**
 * Replaces each `{{name}}` with its entry in `values`. It makes a single pass, so placeholders inside a value are not replaced.
 */
function filledIn(text: string, values: JsonObject = {}): string {
  return text.replace(/\{\{([^{}]+)\}\}/g, (placeholder, given: string) => {
    const name = given.trim();
    return Object.hasOwn(values, name) ? plainText(values[name] ?? '') : placeholder;
  });
}

export type AgentData = ReturnType<typeof readAgentData>;
