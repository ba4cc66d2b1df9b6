/**
 * Orders outputs by the priority that the `outputValues` of the columns define.
 *
 * Zeebe concatenates the positions of all columns and compares them as strings, so position 10 comes before 2. A missing column
 * value is a failure only if there are several outputs to compare.
 */
import { isNumber, quotedText, type FeelValue, spend } from '@grevy/feel';
import { failure, type Failure } from '../evaluation/outcome.js';
import type { OutputColumn, RuleOutput } from './rule-output.js';

/** The rank of a value that is not listed in the column's `outputValues`. It sorts after every digit. */
const UNLISTED = '_';

type Sorted = { readonly ok: true; readonly outputs: readonly RuleOutput[] } | Failure;

/** Sorts the outputs by priority. Outputs of equal priority stay in the order of the rules. */
export function sortByPriority(outputs: readonly RuleOutput[], columns: readonly OutputColumn[]): Sorted {
  if (outputs.length < 2) return { ok: true, outputs };
  const ranked: { readonly output: RuleOutput; readonly rank: string }[] = [];
  for (const output of outputs) {
    let rank = '';
    for (const { name, priorities } of columns) {
      const value = output.values.get(name);
      if (value === undefined) return failure(`key not found: ${name}`);
      rank += rankOf(value, priorities);
    }
    ranked.push({ output, rank });
  }
  ranked.sort((left, right) => (left.rank < right.rank ? -1 : left.rank > right.rank ? 1 : 0));
  return { ok: true, outputs: ranked.map(({ output }) => output) };
}

function rankOf(value: FeelValue, priorities: readonly string[]): string {
  if (typeof value !== 'string' && !isNumber(value)) return UNLISTED;
  spend(priorities.length / 8);
  const index = priorities.lastIndexOf(typeof value === 'string' ? value : quotedText(value));
  return index < 0 ? UNLISTED : String(index);
}
