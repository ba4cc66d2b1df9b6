/** Decides whether a language model's answer is complete. Only known good finish reasons count as complete (spec 34 §6.8). */
import type { LanguageModelV4FinishReason } from '@ai-sdk/provider';
import { ConnectorError } from '../../errors.js';
import { modelError } from '../agent-errors.js';
import type { AssistantMessage } from '../messages.js';

/** The values of `finishReason` that BPMN models compare with. */
export type FinishReason = 'STOP' | 'LENGTH' | 'TOOL_EXECUTION';

/**
 * The finish reasons, in lower case, with which providers mark a complete answer. One list serves all APIs, because a server that
 * imitates one API may pass on the values of another provider.
 * The raw values are used because the library's own categories are too coarse: it reports Anthropic's `pause_turn` as a normal
 * end.
 */
const WHOLE = new Set([
  'stop',
  'end_turn',
  'stop_sequence',
  'eos',
  'eos_token',
  'completed',
  'tool_calls',
  'tool_use',
  'function_call',
]);
const CUT_OFF = new Set([
  'length',
  'max_tokens',
  'max_output_tokens',
  'model_length',
  'model_context_window_exceeded',
]);

/**
 * Returns the finish reason of an answer.
 * @throws ConnectorError unless the answer is complete, or is a text that was cut off at a token limit
 */
export function checkedFinishReason(
  { text, toolCalls }: AssistantMessage,
  { unified, raw = 'no finish reason' }: LanguageModelV4FinishReason,
): FinishReason {
  const hasText = text.trim() !== '';
  if (unified === 'content-filter') throw withheld(raw, text);
  if (CUT_OFF.has(raw.toLowerCase())) {
    if (hasText && toolCalls.length === 0) return 'LENGTH';
    throw new ConnectorError(
      `The language model reached its limit of tokens (${raw}) before it had an answer or a complete tool call. Raise the model's limit of output tokens, such as maxTokens, or send less.`,
      { code: 'FAILED_MODEL_CALL', variables: { finishReason: raw }, retries: 0 },
    );
  }

  const failure = (problem: string): ConnectorError =>
    modelError('FAILED_MODEL_CALL', `The answer of the language model ${problem} (${raw}).`, {
      finishReason: raw,
      responseText: text,
    });
  if (!hasText && toolCalls.length === 0) throw failure('is empty: it has no text and no tool call');
  if (!WHOLE.has(raw.toLowerCase())) throw failure('has not ended normally, so it may be incomplete');
  if (unified !== 'tool-calls') return 'STOP';
  if (toolCalls.length === 0) throw failure('announces a tool call, but has none');
  return 'TOOL_EXECUTION';
}

/**
 * Returns the error for an answer that was declined or filtered. It is not retried, because the same prompt would get the same
 * result.
 */
export function withheld(finishReason: string, responseText: string): ConnectorError {
  return new ConnectorError(
    `The language model declined to answer, or the provider has filtered the answer (${finishReason}). Any text that came is in error.variables.responseText.`,
    { code: 'FAILED_MODEL_CALL', variables: { finishReason, responseText }, retries: 0 },
  );
}
