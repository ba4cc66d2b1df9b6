/** An aggregator (DMN clause 8.2.11) combines the collected outputs of a decision table into one value. */
import { add, compareNumbers, type FeelNumber, type FeelValue, isNumber, quotedText } from '@grevy/feel';
import { failure, success, type Outcome } from '../evaluation/outcome.js';

/** Combines the collected outputs into one value. `values` is never empty. */
export type Aggregator = (values: readonly FeelValue[]) => Outcome;

/** Returns an aggregator that combines numbers from left to right. It fails at the first value that is not a number. */
function ofNumbers(combine: (left: FeelNumber, right: FeelNumber) => FeelNumber): Aggregator {
  return (values) => {
    let result: FeelNumber | null = null;
    for (const value of values) {
      if (!isNumber(value)) return failure(`expected number but found '${quotedText(value)}'`);
      result = result === null ? value : combine(result, value);
    }
    return success(result);
  };
}

/** The COUNT aggregator counts the matching rules, regardless of their outputs. */
export const COUNT: Aggregator = (values) => success(values.length);

/** The SUM aggregator adds up the collected numbers. */
export const SUM = ofNumbers(add);

/** The MIN aggregator returns the smallest collected number. If several are equal, it returns the first. */
export const MIN = ofNumbers((left, right) => (compareNumbers(right, left) < 0 ? right : left));

/** The MAX aggregator returns the largest collected number. If several are equal, it returns the first. */
export const MAX = ofNumbers((left, right) => (compareNumbers(right, left) > 0 ? right : left));
