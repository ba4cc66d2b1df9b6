/** The variable `toolCallResults`: what tools and event sub-processes have reported, as messages (spec 34 §6.2, §6.3). */
import type { JsonValue } from '@grevy/client';
import { isDocumentReference } from '../gateway/documents.js';
import { input } from '../input.js';
import { childrenOf, jsonText, plainText } from '../json.js';
import { mcpResultOf } from './mcp-tools.js';
import type { ToolCall, ToolMessage, UserMessage } from './messages.js';

export interface ToolResults {
  /** The content of each result, by the id of its tool call. */
  readonly contents: ReadonlyMap<string, JsonValue>;
  readonly events: readonly UserMessage[];
}

const NO_RESULT = 'The tool ran successfully and returned no result.';
const NO_EVENT_CONTENT = 'An event occurred, without further information.';
const CANCELLED = 'The tool call was cancelled before it had a result.';

const readEntries = input.optional(
  input.list(input.object({ id: input.optional(input.text), content: input.json })),
  [],
);

/**
 * Reads the variable `toolCallResults`. An entry without an ID comes from an event sub-process and not from a tool call, so it
 * becomes a user message about that event.
 */
export function readToolResults(value: JsonValue, path: string): ToolResults {
  const entries = readEntries(value, path);
  return {
    contents: new Map(entries.flatMap(({ id, content }) => (id === undefined ? [] : [[id, content]]))),
    events: entries
      .filter(({ id }) => id === undefined)
      .map(({ content }) => ({
        role: 'user',
        text: textOr(content, NO_EVENT_CONTENT),
        isEvent: true,
        ...documentsOf(content),
      })),
  };
}

/**
 * Converts the result of a tool call to a message for the language model.
 * @param content the tool's result, or undefined if the call was cancelled
 */
export function resultMessage(call: ToolCall, content: JsonValue | undefined, isMcp: boolean): ToolMessage {
  if (content === undefined) return errorMessage(call, CANCELLED);
  const mcp = isMcp ? mcpResultOf(content) : undefined;
  if (mcp?.isError === true) return errorMessage(call, textOr(mcp.text, 'The tool failed.'));
  return {
    role: 'tool',
    toolCallId: call.id,
    text: textOr(mcp?.text ?? content, NO_RESULT),
    ...documentsOf(content),
  };
}

export function errorMessage({ id }: ToolCall, text: string): ToolMessage {
  return { role: 'tool', toolCallId: id, text, isError: true };
}

/** Returns the documents that a tool's result refers to, without duplicates. */
function documentsOf(content: JsonValue): Pick<ToolMessage, 'documents'> {
  const references = new Map(referencesIn(content).map((reference) => [jsonText(reference), reference]));
  return references.size === 0 ? {} : { documents: [...references.values()] };
}

function referencesIn(value: JsonValue): readonly JsonValue[] {
  if (typeof value !== 'object' || value === null) return [];
  return isDocumentReference(value) ? [value] : childrenOf(value).flatMap(([, item]) => referencesIn(item));
}

/** Returns the content as text, or the fallback if it is blank, because providers reject a message without text. */
function textOr(content: JsonValue, fallback: string): string {
  const text = content === null ? '' : plainText(content);
  return text.trim() === '' ? fallback : text;
}
