/**
 * Defines the messages of an agent's conversation, in a form that is the same for all providers. It also selects which of these
 * messages are sent to the language model.
 */
import type { JsonObject, JsonValue } from '@grevy/client';
import { type Input, input } from '../input.js';

export interface ToolCall {
  readonly id: string;
  /** The tool's name as the language model knows it. */
  readonly name: string;
  /** The call's arguments: a context, or the raw text if the language model did not write a valid one. */
  readonly arguments: JsonValue;
  readonly providerFields?: JsonObject | undefined;
}

export interface SystemMessage {
  readonly role: 'system';
  readonly text: string;
}

export interface UserMessage {
  readonly role: 'user';
  readonly text: string;
  /**
   * References to the message's documents. Their content is loaded for each call of the language model, so that it need not be
   * stored in the agent's conversation.
   */
  readonly documents?: readonly JsonValue[] | undefined;
  /** Whether this message was added by an event sub-process of the agent, and is not the user's prompt. */
  readonly isEvent?: boolean | undefined;
}

export interface AssistantMessage {
  readonly role: 'assistant';
  readonly text: string;
  readonly toolCalls: readonly ToolCall[];
  /** Data that the provider needs to get back unchanged, such as signed reasoning. */
  readonly providerFields?: JsonObject | undefined;
}

export interface ToolMessage {
  readonly role: 'tool';
  readonly toolCallId: string;
  readonly text: string;
  readonly isError?: boolean | undefined;
  /** The references to documents that occur anywhere in the tool's result. */
  readonly documents?: readonly JsonValue[] | undefined;
}

export type Message = SystemMessage | UserMessage | AssistantMessage | ToolMessage;

const text = input.optional(input.text, '');
const flag = input.optional(input.boolean);
const providerFields = input.optional(input.context);
const toolCall = input.object({ id: input.text, name: text, arguments: input.json, providerFields });

const documents = input.optional(input.list(input.json));
const readContent = input.object({ content: input.optional(input.list(input.object({ text }))) });

const readFields = input.variants('role', {
  system: { text },
  user: { text, documents, isEvent: flag },
  assistant: { text, toolCalls: input.list(toolCall), providerFields },
  tool: { toolCallId: input.text, text, isError: flag, documents },
});

/** Parses a stored message of the conversation. Its text may be in `content`, in `text`, or in both (ADR 161). */
export const readMessage: Input<Message> = (value, path) => {
  const { content } = readContent(value, path);
  return { ...readFields(value, path), ...(content && { text: content.map((part) => part.text).join('') }) };
};

/**
 * Converts a message's text to a list of `content` parts, which is the form in which expressions in the process read it (spec 34
 * §6.8).
 */
export function contentOf({ text }: Message): readonly JsonObject[] {
  return text === '' ? [] : [{ type: 'text', text }];
}

/** The calls of the last answer that have no result yet. */
export function openToolCalls(messages: readonly Message[]): readonly ToolCall[] {
  const index = messages.findLastIndex(({ role }) => role === 'assistant');
  const answer = messages[index];
  if (answer?.role !== 'assistant') return [];
  const answered = new Set(messages.slice(index).map((each) => each.role === 'tool' && each.toolCallId));
  return answer.toolCalls.filter(({ id }) => !answered.has(id));
}

/**
 * Returns the system prompt and the newest messages, `size` messages in all. A tool call and its result are dropped together,
 * because providers reject a result without its call. The first and the latest user prompt, and all messages that the language
 * model has not seen yet, are kept even beyond `size`.
 */
export function contextWindow(messages: readonly Message[], size: number): readonly Message[] {
  const system = messages.filter(({ role }) => role === 'system');
  const rest = messages.filter(({ role }) => role !== 'system');
  const isPrompt = (message: Message): boolean => message.role === 'user' && message.isEvent !== true;
  const prompts = new Set([rest.findIndex(isPrompt), rest.findLastIndex(isPrompt)]);
  const lastAnswer = rest.findLastIndex(({ role }) => role === 'assistant');
  const firstUnseen = rest[lastAnswer + 1]?.role === 'tool' ? lastAnswer : lastAnswer + 1;
  let start = 0;
  for (let count = messages.length; start < firstUnseen; start++) {
    if (count <= size && rest[start]?.role !== 'tool') break;
    if (!prompts.has(start)) count--;
  }
  return [...system, ...rest.filter((_message, index) => index >= start || prompts.has(index))];
}

/** Sets the conversation's system prompt. An empty text keeps the existing one. */
export function withSystemPrompt(messages: readonly Message[], text: string): readonly Message[] {
  if (text.trim() === '') return messages;
  return [{ role: 'system', text }, ...messages.filter(({ role }) => role !== 'system')];
}
