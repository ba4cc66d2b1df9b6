/** Values that people type and read. */
import { hasPlaceholder, PLACEHOLDER_REJECTION } from '@grevy/protocol/masked-placeholder';

export { HIDDEN } from '@grevy/api/search';

/** What is wrong with a JSON value; undefined if nothing is. */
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

/** Warns of a string that has lost its quotes, and of another value that has got some. Only a JSON string begins with a quote. */
export function typeChangeOf(old: string, text: string): string | undefined {
  const [wasString, isString] = [old, text].map((json) => json.trimStart().startsWith('"'));
  if (old === '' || old === 'null' || text.trim() === 'null' || wasString === isString) return undefined;
  return isString
    ? 'The quotes turn this value into a string.'
    : 'Without quotes, this value is no longer a string.';
}

/** For a value that is stored as it is. Only the edit of an existing variable can keep a masked value. */
export function validationErrorOfNewValue(text: string): string | undefined {
  return hasPlaceholder(text) ? PLACEHOLDER_REJECTION : validationErrorOf(text);
}

/** What is wrong with the variables of a command, which are a JSON object. */
export function validationErrorOfVariables(text: string): string | undefined {
  return hasPlaceholder(text) ? PLACEHOLDER_REJECTION : validationErrorOfObject(text);
}

export function validationErrorOfObject(text: string): string | undefined {
  if (text.trim() === '') return undefined;
  const validationError = validationErrorOf(text);
  if (validationError !== undefined) return 'Invalid JSON. Enter an object, such as {"total": 10}';
  return text.trim().startsWith('{') ? undefined : 'Enter an object, such as {"total": 10}';
}

/** Over several lines; numbers stay as they are written. */
export function prettyJson(text: string): string {
  const lines: string[] = [];
  let indent = 0;
  let line = '';
  const next = (): void => {
    lines.push(line);
    line = '  '.repeat(indent);
  };
  const tokens = text.match(/"[^"\\]*(?:\\.[^"\\]*)*"|[{}[\],:]|[^\s{}[\],:"]+/g) ?? [text];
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
