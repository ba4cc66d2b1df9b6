/** The conversations of AI agents in the variables of an instance (ADR 161). Anybody may have written these, so no form is assumed. */
import type { InstanceAt } from '@grevy/api';
import { type Data, isData, valueAt } from '../forms/schema.js';
import { jsonOf } from '../server/json-text.js';

type InstanceVariable = InstanceAt['variables'][number];

/** The copy of an agent's context that a variable holds. */
export interface ConversationSource {
  readonly id: string;
  readonly revision: number;
  readonly variable: InstanceVariable;
}

export interface ShownToolCall {
  readonly name: string;
  /** JSON */
  readonly arguments: string;
  /** Undefined until the agent has all results of this round. */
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

/** A context begins so, by itself or as the first entry of a result. Of a long value, only the beginning is at hand. */
const CONTEXT_START = /^(?:\{"context":)?\{"agentConversationId":"([\w-]+)","revision":(\d+)/;

/** For each conversation the newest copy, in the order in which the variables came. */
export function conversationSources(variables: readonly InstanceVariable[]): readonly ConversationSource[] {
  const newest = new Map<string, ConversationSource>();
  for (const variable of variables) {
    const [, id, revision] = CONTEXT_START.exec(variable.value) ?? [];
    if (id !== undefined && Number(revision) > (newest.get(id)?.revision ?? 0))
      newest.set(id, { id, revision: Number(revision), variable });
  }
  return [...newest.values()];
}

/** Each result stands with its call. */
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

/** A long conversation has only `content`, and one of an earlier release only `text`. */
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
