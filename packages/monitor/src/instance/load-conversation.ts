/**
 * Loads an agent's complete conversation. A truncated variable, and a conversation that is stored as a document, each need an
 * extra request.
 */
import type { Variable } from '@grevy/api';
import { addressOf, isDocument } from '../forms/documents.js';
import { type Data, valueAt } from '../forms/schema.js';
import { parseExactly } from '../server/json-text.js';
import { get, Rejection } from '../server/request.js';
import { type Conversation, type ConversationSource, textOf, turnsOf } from './conversations.js';

/**
 * Loads an AI agent's conversation from its variable, or from the document that the variable refers to.
 * @throws Rejection if the variable or the document cannot be read
 */
export async function loadConversation(
  { id, revision, variable }: ConversationSource,
  signal: AbortSignal,
): Promise<Conversation> {
  const value =
    parsed(variable.value) ??
    parsed((await get<Variable>(`/variables/${variable.variableKey}`, signal)).value);
  const context = valueAt(value, ['context']) ?? value;
  if (valueAt(context, ['agentConversationId']) !== id || valueAt(context, ['revision']) !== revision)
    throw new Rejection(404, 'Only the latest state of a long conversation is stored.');
  const stored = valueAt(context, ['conversation']);
  const document = valueAt(stored, ['document']);
  const count = (...path: string[]) => Number(valueAt(context, ['metrics', ...path])) || 0;
  return {
    elementId: textOf(valueAt(context, ['savedBy', 'elementId'])),
    modelCalls: count('modelCalls'),
    tokens: count('tokenUsage', 'inputTokenCount') + count('tokenUsage', 'outputTokenCount'),
    turns: turnsOf(isDocument(document) ? await download(document, signal) : stored),
  };
}

async function download(document: Data, signal: AbortSignal): Promise<unknown> {
  const response = await fetch(addressOf(document), { signal });
  if (response.ok) return parsed(await response.text());
  throw new Rejection(
    response.status,
    'The document with this conversation has expired, or you lack the permission to read it.',
  );
}

function parsed(json: string): unknown {
  try {
    return parseExactly(json);
  } catch {
    return undefined;
  }
}
