/** Validates and formats the JSON values that users type and read. */
import { withPlainEmoji } from '@grevy/api/plain-emoji';
import { PLACEHOLDER_REJECTION } from '@grevy/protocol/masked-placeholder';
import { MAX_JSON_INDENT } from '../limits.js';
import { hasHiddenPart } from '../server/masks.js';

export { HIDDEN } from '@grevy/api/search';

/** Says why a text is not a valid JSON value; undefined if it is valid. */
export function validationErrorOf(text: string): string | undefined {
  if (text.trim() === '') return 'Enter a value.';
  try {
    JSON.parse(text);
    return undefined;
  } catch {
    const word = text.trim().replace(/^["'‘“]|["'’”]$/g, '');
    return word.length <= 40 && !/["{}[\]]/.test(word)
      ? `Invalid JSON. Strings need quotes: ${JSON.stringify(word)}`
      : 'Invalid JSON.';
  }
}

/** Validates a value that will be stored. It must be valid JSON, and must not contain the placeholder of a masked value. */
export function validationErrorOfNewValue(text: string): string | undefined {
  return hasHiddenPart(text) ? PLACEHOLDER_REJECTION : validationErrorOf(text);
}

/** Says why the variables of a command are invalid. They have to be a JSON object. */
export function validationErrorOfVariables(text: string): string | undefined {
  return hasHiddenPart(text) ? PLACEHOLDER_REJECTION : validationErrorOfObject(text);
}

export function validationErrorOfObject(text: string): string | undefined {
  if (text.trim() === '') return undefined;
  const validationError = validationErrorOf(text);
  if (validationError !== undefined) return 'Invalid JSON. Enter an object, such as {"total": 10}';
  return text.trim().startsWith('{') ? undefined : 'Enter an object, such as {"total": 10}';
}

/** Splits JSON text into tokens. The last string may lack its closing quote, because the server truncates long values. */
function tokensOf(text: string): readonly string[] {
  return text.match(/"[^"\\]*(?:\\.[^"\\]*)*"?|[{}[\],:]|[^\s{}[\],:"]+/g) ?? [];
}

/** Removes the white space from valid JSON. Numbers and the order of keys stay as they are written. */
export function compactJson(text: string): string {
  return tokensOf(text).join('');
}

/** Whether an object stands inside a list or another object, so that the value cannot be read in one line. */
export function hasNestedObject(text: string): boolean {
  return tokensOf(text).includes('{', 1);
}

/** Indents an object or a list, and shows emoji without escapes. Numbers and the order of keys stay as they are written. */
export function prettyJson(json: string): string {
  const text = withPlainEmoji(json);
  if (!/^\s*[{[]/.test(text)) return text;
  const lines: string[] = [];
  let indent = 0;
  let line = '';
  const next = (): void => {
    lines.push(line);
    line = '  '.repeat(Math.min(Math.max(0, indent), MAX_JSON_INDENT));
  };
  const tokens = tokensOf(text);
  for (const [index, token] of tokens.entries()) {
    const isEmpty = /^[}\]]$/.test(tokens[index + 1] ?? '');
    if ((token === '{' || token === '[') && !isEmpty) {
      line += token;
      indent += 1;
      next();
    } else if ((token === '}' || token === ']') && !/^[{[]$/.test(tokens[index - 1] ?? '')) {
      indent -= 1;
      next();
      line += token;
    } else if (token === ',') {
      line += token;
      next();
    } else line += token === ':' ? ': ' : token;
  }
  return [...lines, line].join('\n');
}
