/**
 * Resolves `${VARIABLE}` and `${VARIABLE:default}` in the values of a file. The name and the default may contain placeholders
 * themselves.
 */
import { MAX_FILE_DEPTH } from '../limits.js';
import type { Environment } from './environment-variables.js';

export class MissingVariable extends Error {}

/**
 * Replaces the placeholders in a text with the values of environment variables.
 * @throws MissingVariable when a variable is not set and has no default
 */
export function withPlaceholders(text: string, environment: Environment, depth = 0): string {
  if (depth > MAX_FILE_DEPTH) {
    throw new Error(`nests placeholders deeper than ${MAX_FILE_DEPTH} (MAX_FILE_DEPTH)`);
  }
  let result = '';
  let at = 0;
  for (let start = text.indexOf('${'); start >= 0; start = text.indexOf('${', at)) {
    const placeholder = placeholderAt(text, start);
    if (placeholder === undefined) break;
    const { nameEnd, end } = placeholder;
    const name = withPlaceholders(text.slice(start + 2, nameEnd), environment, depth + 1).trim();
    const value = variable(name, environment);
    if (value === undefined && nameEnd === end) {
      throw new MissingVariable(
        `needs the environment variable ${name} for ${text.slice(start, end + 1)}; set it, or write \${${name}:default}`,
      );
    }
    result += text.slice(at, start);
    result += value ?? withPlaceholders(text.slice(nameEnd + 1, end), environment, depth + 1);
    at = end + 1;
  }
  return result + text.slice(at);
}

/**
 * Looks up an environment variable. A name with dots or dashes, like a setting's, is also looked up in upper case with
 * underscores.
 */
function variable(name: string, environment: Environment): string | undefined {
  return environment[name] ?? environment[name.replaceAll(/[.-]/g, '_').toUpperCase()];
}

/**
 * Returns the positions of the end of a placeholder's name (the colon, if it has a default) and of its closing brace, or
 * undefined if it is not closed.
 */
function placeholderAt(
  text: string,
  start: number,
): { readonly nameEnd: number; readonly end: number } | undefined {
  let open = 0;
  let colon: number | undefined;
  for (let at = start + 2; at < text.length; at++) {
    if (text.startsWith('${', at)) open++;
    else if (text[at] === ':' && open === 0) colon ??= at;
    else if (text[at] === '}' && open-- === 0) return { nameEnd: colon ?? at, end: at };
  }
  return undefined;
}
