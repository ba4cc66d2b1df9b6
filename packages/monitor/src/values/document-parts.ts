/** Finds the references to documents in a JSON text, and leaves everything else as it is written. */
import { tryParseJson } from '@grevy/protocol/try-parse-json';
import type { Data } from '../forms/schema.js';

const TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"(\s*:)?|[{}]/g;
const TYPE_KEY = '"camunda.document.type"';
const LINK_LENGTH = 25;
/** Matches an incomplete ending of a truncated text: a partial word, or half of a surrogate pair. */
const CUT_WORD = /\s+\S{0,40}$|\p{Surrogate}$/u;

/** A JSON object whose opening brace has been read, but not yet its closing brace. */
interface OpenObject {
  readonly start: number;
  hasType: boolean;
}

/**
 * Splits JSON text into plain strings and parsed document references. A reference inside another one is not split out. The JSON
 * may be truncated.
 */
export function splitAtDocuments(json: string): readonly (string | Data)[] {
  if (!json.includes(TYPE_KEY)) return [json];
  const parts: (string | Data)[] = [];
  const open: OpenObject[] = [];
  const found: { readonly start: number; readonly end: number; readonly document: Data }[] = [];
  for (const { 0: token, 1: colon, index } of json.matchAll(TOKEN)) {
    const innermost = open.at(-1);
    if (token === '{') open.push({ start: index, hasType: false });
    else if (innermost === undefined) continue;
    else if (token === '}') {
      open.pop();
      const { start, hasType } = innermost;
      const document = hasType ? documentIn(json.slice(start, index + 1)) : undefined;
      if (document === undefined) continue;
      while ((found.at(-1)?.start ?? -1) > start) found.pop();
      found.push({ start, end: index + 1, document });
    } else if (colon !== undefined && token.startsWith(TYPE_KEY)) innermost.hasType = true;
  }
  let copied = 0;
  for (const { start, end, document } of found) {
    parts.push(json.slice(copied, start), document);
    copied = end;
  }
  return [...parts, json.slice(copied)].filter((part) => part !== '');
}

/**
 * Returns the beginning of a JSON text, within the given limits. A document link counts as a few characters, and neither links
 * nor ordinary words are cut.
 */
export function previewOf(
  json: string,
  maxLength: number,
  maxLines: number,
): { readonly parts: readonly (string | Data)[]; readonly isCut: boolean } {
  const parts: (string | Data)[] = [];
  let [left, linesLeft] = [maxLength, maxLines];
  for (const part of splitAtDocuments(json)) {
    if (typeof part !== 'string') {
      parts.push(part);
      left -= LINK_LENGTH;
      continue;
    }
    const lines = part.slice(0, Math.max(0, left)).split('\n', linesLeft);
    const start = lines.join('\n');
    if (start.length < part.length) {
      const endsWord = /\s/.test(part.charAt(start.length));
      return { parts: [...parts, endsWord ? start : start.replace(CUT_WORD, '')], isCut: true };
    }
    parts.push(part);
    left -= part.length;
    linesLeft -= lines.length - 1;
  }
  return { parts, isCut: false };
}

function documentIn(json: string): Data | undefined {
  // Braces inside a truncated string enclose no object.
  const document = (tryParseJson(json) ?? {}) as Data;
  return hasAddress(document) ? document : undefined;
}

/**
 * Whether a document reference has an ID that is safe in a URL. References are user data, and an ID such as `..` would make the
 * link point elsewhere.
 */
export function hasAddress({ documentId }: Data): boolean {
  return typeof documentId === 'string' && !/^\.{0,2}$|\p{Surrogate}/u.test(documentId);
}
