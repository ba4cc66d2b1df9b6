/** Builds the result variables of an AI agent's job (spec 34 §6.1). */
import type { JsonObject, JsonValue } from '@grevy/client';
import { settingOf } from '../frame/output.js';
import { markUntrusted } from '../gateway/untrusted-documents.js';
import { parseJson } from '../json.js';
import { modelError } from './agent-errors.js';
import type { AgentStep } from './agent-step.js';
import type { AgentJob } from './model-calls.js';

/** Matches a Markdown code block, in which language models often wrap their JSON. */
const CODE_BLOCK = /^```(?:json)?([^]*)```$/i;

/** Returns the fields of the agent's result, except `context` and `toolCalls`. */
export function answerFields({ answered, calls }: AgentStep, { data }: AgentJob): JsonObject {
  if (answered === undefined) return {};
  const { answer, finishReason, inputTokens, outputTokens } = answered;
  const isCutOff = finishReason === 'LENGTH';
  const tokenUsage = {
    inputTokenCount: inputTokens,
    outputTokenCount: outputTokens,
    totalTokenCount: inputTokens + outputTokens,
  };
  const { text } = answer;
  const { format, includeAssistantMessage } = data.response;
  const common = {
    ...(includeAssistantMessage && {
      responseMessage: {
        role: 'assistant',
        content: [{ type: 'text', text }],
        metadata: { framework: { finishReason, tokenUsage } },
      },
    }),
    ...(isCutOff && { isCutOff }),
  };
  if (calls.length > 0) return { ...(text !== '' && { responseText: text }), ...common };
  const responseJson = format.type === 'json' || format.parseJson ? jsonIn(text) : undefined;
  if (format.type === 'text')
    return { responseText: text, ...(responseJson !== undefined && { responseJson }), ...common };
  if (responseJson !== undefined) return { responseJson, ...common };
  const cause = isCutOff ? ', because it was cut off at the limit of tokens' : '';
  throw modelError(
    'FAILED_TO_PARSE_RESPONSE_CONTENT',
    `The answer of the language model is not JSON${cause}. It is in error.variables.responseText.`,
    { responseText: text },
  );
}

/**
 * Returns the default output variables of an agent's job, `{ agent: response }`. There are none if the element has the header
 * `resultVariable` or `resultExpression`. The element template of the agent sub-process needs this default: it sets neither
 * header, and reads `agent` in its output mapping.
 */
export function defaultOutput(response: JsonObject, { context: { headers } }: AgentJob): JsonObject {
  const hasHeader = ['resultVariable', 'resultExpression'].some(
    (name) => settingOf(headers, name) !== undefined,
  );
  return hasHeader ? {} : { agent: response };
}

function jsonIn(text: string): JsonValue | undefined {
  try {
    return markUntrusted(parseJson(CODE_BLOCK.exec(text.trim())?.[1] ?? text));
  } catch {
    return undefined;
  }
}
