/**
 * Extracts the conversations of AI agents from an instance's variables (ADR 161). Any client can write these variables, so the
 * code does not rely on their structure.
 */
import type { InstanceAt } from '@grevy/api';
import { type Data, isData, valueAt } from '../forms/schema.js';
import { jsonOf } from '../server/json-text.js';

type InstanceVariable = InstanceAt['variables'][number];

/** A variable that holds one revision of an agent's context, which contains the conversation. */
export interface ConversationSource {
  readonly id: string;
  readonly revision: number;
  readonly variable: InstanceVariable;
}

export interface ShownToolCall {
  readonly name: string;
  /** The arguments of the call, as JSON text. */
  readonly arguments: string;
  /** The tool's result. It is undefined until all tool calls of the same turn have returned. */
  readonly result: string | undefined;
  readonly isError: boolean;
}

export interface Turn {
  readonly speaker: 'System prompt' | 'User' | 'Event' | 'Model';
  readonly text: string;
  readonly fileNames: readonly string[];
  readonly toolCalls: readonly ShownToolCall[];
}

export interface Conversation {
  readonly elementId: string;
  readonly modelCalls: number;
  readonly tokens: number;
  readonly turns: readonly Turn[];
}

/**
 * Matches the start of an agent context, alone or as the first entry of a result. Only the start is matched, because long values
 * are truncated.
 */
const CONTEXT_START = /^(?:\{"context":)?\{"agentConversationId":"([\w-]+)","revision":(\d+)/;

/** Returns the newest revision of each conversation, in the order in which the conversations first appear among the variables. */
export function conversationSources(variables: readonly InstanceVariable[]): readonly ConversationSource[] {
  const newest = new Map<string, ConversationSource>();
  for (const variable of variables) {
    const [, id, revision] = CONTEXT_START.exec(variable.value) ?? [];
    if (id !== undefined && Number(revision) > (newest.get(id)?.revision ?? 0))
      newest.set(id, { id, revision: Number(revision), variable });
  }
  return [...newest.values()];
}

/** Converts the messages of a conversation to turns, and attaches each tool result to its tool call. */
export function turnsOf(conversation: unknown): readonly Turn[] {
  const messages = itemsOf(valueAt(conversation, ['messages']));
  const results = new Map(
    messages.filter(({ role }) => role === 'tool').map((each) => [each.toolCallId, each]),
  );
  return messages
    .filter(({ role }) => role !== 'tool')
    .map((message) => ({
      speaker: speakerOf(message),
      text: textOfMessage(message),
      fileNames: itemsOf(message.documents).map(
        (document) => textOf(valueAt(document, ['metadata', 'fileName']) ?? document.name) || 'A document',
      ),
      toolCalls: itemsOf(message.toolCalls).map((call) => {
        const result = results.get(call.id);
        return {
          name: textOf(call.name),
          arguments: jsonOf(call.arguments ?? {}),
          result: result && textOfMessage(result),
          isError: result?.isError === true,
        };
      }),
    }));
}

/** Returns the text of a message. A stored message may have only `text`. */
function textOfMessage({ text, content }: Data): string {
  return (
    textOf(text) ||
    itemsOf(content)
      .map((part) => textOf(part.text))
      .join('')
  );
}

function speakerOf({ role, isEvent }: Data): Turn['speaker'] {
  if (role === 'system') return 'System prompt';
  if (role === 'assistant') return 'Model';
  return isEvent === true ? 'Event' : 'User';
}

function itemsOf(value: unknown): readonly Data[] {
  return Array.isArray(value) ? value.filter(isData) : [];
}

export function textOf(value: unknown): string {
  return typeof value === 'string' ? value : '';
}
