/** A document that has its content in the variable itself, and no store (spec 34 §2.5). */
import type { JsonValue } from '@grevy/client';
import { input, type InputValues, invalidInput } from '../input.js';
import { plainText } from '../json.js';

export const INLINE_FIELDS = {
  content(value: JsonValue, path: string): JsonValue {
    if (value === null) throw invalidInput(path, 'a string or a JSON value', value);
    return value;
  },
  name: input.optional(input.text),
  contentType: input.optional(input.text),
};

/** The content types by file extension. Only text formats are listed, because inline content is always text. */
const CONTENT_TYPES = new Map([
  ['csv', 'text/csv'],
  ['htm', 'text/html'],
  ['html', 'text/html'],
  ['ics', 'text/calendar'],
  ['json', 'application/json'],
  ['md', 'text/markdown'],
  ['svg', 'image/svg+xml'],
  ['txt', 'text/plain'],
  ['xml', 'application/xml'],
  ['yaml', 'application/yaml'],
  ['yml', 'application/yaml'],
]);

export function inlineContentOf(document: InputValues<typeof INLINE_FIELDS>): {
  readonly content: Buffer;
  readonly contentType: string;
  readonly fileName: string;
} {
  const isText = typeof document.content !== 'object';
  const byName = CONTENT_TYPES.get(/\.(\w+)$/.exec(document.name ?? '')?.[1]?.toLowerCase() ?? '');
  const contentType = document.contentType ?? byName ?? (isText ? 'text/plain' : 'application/json');
  const [extension] = [...CONTENT_TYPES].findLast(([, type]) => contentType.startsWith(type)) ?? [];
  return {
    content: Buffer.from(plainText(document.content)),
    contentType,
    fileName: document.name ?? (extension === undefined ? 'document' : `document.${extension}`),
  };
}
