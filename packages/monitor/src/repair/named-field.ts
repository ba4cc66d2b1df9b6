/** Finds the one field that the message of an incident names, so that "Fix and retry" can begin with it. */
import { linesOf } from '@grevy/api/error-messages';
import type { Field } from './value-edits.js';

/** In prose, shorter names are more likely to be words, such as "a" or "is". */
const MIN_LENGTH_IN_PROSE = 3;

const PATHS = /[\p{L}\p{N}_]+(?:\[\d+\]|\.[\p{L}\p{N}_]+)*/gu;

/** The message of a job that has failed without one. */
const NO_MESSAGE = 'No more retries left.';

/** A whole path counts before the name of a field. If several fields are named alike, the message singles out none. */
export function fieldNamedBy(
  { errorType, errorMessage }: { readonly errorType: string; readonly errorMessage: string },
  fields: readonly Field[],
): Field | undefined {
  if (errorMessage === NO_MESSAGE) return undefined;
  // The engine quotes its expressions and names. Its other words, such as "result" and "value", name no field.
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
