/** Finds the field that an incident's message mentions, so that "Fix and retry" can show it first. */
import { linesOf } from '@grevy/api/error-messages';
import type { Field } from './value-edits.js';

/**
 * The shortest field name that is looked for in a message. Shorter names are likely to be ordinary words, such as "a" or "is".
 */
const MIN_LENGTH_IN_PROSE = 3;

const PATHS = /[\p{L}\p{N}_]+(?:\[\d+\]|\.[\p{L}\p{N}_]+)*/gu;

/** The incident message for a job that failed without an error message. */
const NO_MESSAGE = 'No more retries left.';

/**
 * Returns the field that the error message mentions, or undefined if several fields match equally well. A full path takes
 * precedence over its last segment.
 */
export function fieldNamedBy(
  { errorType, errorMessage }: { readonly errorType: string; readonly errorMessage: string },
  fields: readonly Field[],
): Field | undefined {
  if (errorMessage === NO_MESSAGE) return undefined;
  // In the engine's own messages, only the quoted parts are searched. Its other words, such as "result" and "value", are not
  // field names.
  const lines = errorType.endsWith('_NO_RETRIES')
    ? linesOf(errorMessage).flatMap(({ text, isFrame }) => (isFrame ? [] : text))
    : (errorMessage.match(/(?<!\p{L})'[^']*'/gu) ?? []);
  const words = new Set(lines.join(' ').toLowerCase().match(PATHS));
  const isNamed = (name = '') => name.length >= MIN_LENGTH_IN_PROSE && words.has(name.toLowerCase());
  const byPath = fields.filter(({ path }) => isNamed(path));
  const named = [
    byPath.filter(({ type }) => type === 'MISSING'),
    byPath,
    fields.filter(({ path }) => isNamed(path.split('.').at(-1))),
  ].find((candidates) => candidates.length > 0);
  return named?.length === 1 ? named[0] : undefined;
}
