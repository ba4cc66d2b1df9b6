/** A field of a resource that has one of the given values, which filters can compare. */
import { choiceComparisons } from '../schema/comparisons.js';
import { choice } from '../schema/scalars.js';

export function choiceField<T extends string>(values: readonly T[]) {
  return { result: choice(...values), filter: choiceComparisons(...values) };
}
