/** Serializes responses that may embed raw JSON text, so variables are never parsed and lose no digits. */

/** Printable ASCII without quote and backslash. */
const PLAIN_TEXT = /^[ !#-[\]-~]*$/;

export class JsonPart {
  constructor(readonly text: string) {}
}

/** Serializes a value as JSON, and omits properties that are undefined. */
export function jsonText(value: unknown): string {
  if (typeof value === 'string') return quoted(value);
  if (value instanceof JsonPart) return value.text;
  // `JSON.stringify` is many times faster, which matters for responses with thousands of rows.
  if (!hasPart(value)) return JSON.stringify(value) ?? 'null';
  let text = '';
  if (Array.isArray(value)) {
    for (const item of value) text += `${text === '' ? '[' : ','}${jsonText(item)}`;
    return `${text}]`;
  }
  for (const name in value) {
    const each = value[name];
    if (each !== undefined) text += `${text === '' ? '{' : ','}${quoted(name)}:${jsonText(each)}`;
  }
  return `${text}}`;
}

function quoted(text: string): string {
  return PLAIN_TEXT.test(text) ? `"${text}"` : JSON.stringify(text);
}

function hasPart(value: unknown): value is Readonly<Record<string, unknown>> {
  if (typeof value !== 'object' || value === null) return false;
  if (value instanceof JsonPart) return true;
  if (Array.isArray(value)) return value.some(hasPart);
  const properties = value as Readonly<Record<string, unknown>>;
  for (const name in properties) if (hasPart(properties[name])) return true;
  return false;
}
