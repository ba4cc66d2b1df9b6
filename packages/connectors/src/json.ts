/** JSON values whose integers keep all their digits. */
import { EXACT_JSON, type JsonObject, type JsonValue } from '@grevy/client';
import { MAX_JSON_DEPTH, MAX_JSON_DIGITS } from './limits.js';

export class JsonLimitError extends SyntaxError {}

export function isJsonObject(value: unknown): value is JsonObject {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

export function isJsonList(value: unknown): value is readonly JsonValue[] {
  return Array.isArray(value);
}

/** The entries of a context, or the items of a list by their indexes. */
export function childrenOf(
  value: JsonObject | readonly JsonValue[],
): readonly (readonly [string, JsonValue])[] {
  return Object.entries<JsonValue>(value);
}

/**
 * Parses JSON, and keeps all digits of large integers.
 * @throws SyntaxError if the text is not valid JSON
 */
export function parseJson(text: string): JsonValue {
  checkLimits(text);
  return EXACT_JSON.parse(text) as JsonValue;
}

function checkLimits(text: string): void {
  let [depth, digits, isInString] = [0, 0, false];
  for (let at = 0; at < text.length; at++) {
    const character = text.charAt(at);
    if (character === '\\') at++;
    else if (character === '"') isInString = !isInString;
    if (isInString) continue;
    if (character === '[' || character === '{') depth++;
    else if (character === ']' || character === '}') depth--;
    digits = character >= '0' && character <= '9' ? digits + 1 : 0;
    if (depth > MAX_JSON_DEPTH)
      throw new JsonLimitError(
        `The JSON is nested more than ${MAX_JSON_DEPTH} levels deep (MAX_JSON_DEPTH).`,
      );
    if (digits > MAX_JSON_DIGITS)
      throw new JsonLimitError(`A number has more than ${MAX_JSON_DIGITS} digits (MAX_JSON_DIGITS).`);
  }
}

export function jsonText(value: unknown): string {
  try {
    return JSON.stringify(value ?? null);
  } catch {
    // Fall back to the slower writer, which supports bigints and gives a better error for other invalid values.
    return EXACT_JSON.stringify([value]).slice(1, -1);
  }
}

/** Returns a string unchanged, and any other value as JSON text. */
export function plainText(value: JsonValue): string {
  return typeof value === 'string' ? value : jsonText(value);
}
