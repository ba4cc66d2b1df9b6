/** An aggregator (DMN clause 8.2.11) combines the collected outputs of a decision table into one value. */
import { isNumber, quotedText, type FeelNumber, type FeelValue } from '@grevy/feel';
import { failure, success, type Outcome } from '../evaluation/outcome.js';

/** Combines the collected outputs into one value. `values` is never empty. */
export type Aggregator = (values: readonly FeelValue[]) => Outcome;

/** Returns an aggregator that combines numbers from left to right. It fails at the first value that is not a number. */
export function ofNumbers(combine: (left: FeelNumber, right: FeelNumber) => FeelNumber): Aggregator {
  return (values) => {
    let result: FeelNumber | null = null;
    for (const value of values) {
      if (!isNumber(value)) return failure(`expected number but found '${quotedText(value)}'`);
      result = result === null ? value : combine(result, value);
    }
    return success(result);
  };
}
