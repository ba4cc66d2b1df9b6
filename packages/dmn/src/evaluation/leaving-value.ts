/**
 * Cleans the result of a decision by removing each context entry whose value is a function. A function in any other place stays,
 * and becomes null in JSON. The result's nesting depth is limited too, because it could grow with each decision that wraps
 * another's result.
 */
import { deeper, FeelFunction, isList, MapContext, type FeelValue, spend } from '@grevy/feel';

/**
 * Returns the value without the function entries of its contexts, or the value itself if it has no such entries. Only a
 * `MapContext` can contain functions.
 * @throws LimitExceeded if the value is nested too deeply
 */
export function leavingValue(value: FeelValue, depth = 0): FeelValue {
  // Each visited value counts against the evaluation budget. A small value can contain the same list many times at every level,
  // so a full traversal could take practically forever.
  spend(1);
  if (isList(value)) return leavingList(value, deeper(depth));
  return value instanceof MapContext ? leavingContext(value, deeper(depth)) : value;
}

function leavingList(list: readonly FeelValue[], depth: number): FeelValue {
  let changed: FeelValue[] | undefined;
  for (const [index, item] of list.entries()) {
    const leaving = leavingValue(item, depth);
    if (leaving === item) continue;
    changed ??= [...list];
    changed[index] = leaving;
  }
  return changed ?? list;
}

function leavingContext(context: MapContext, depth: number): FeelValue {
  const entries = new Map<string, FeelValue>();
  let isChanged = false;
  for (const [name, value] of context.entries()) {
    const leaving = leavingValue(value, depth);
    if (leaving instanceof FeelFunction) isChanged = true;
    else entries.set(name, leaving);
    isChanged ||= leaving !== value;
  }
  return isChanged ? new MapContext(entries, context.identity) : context;
}
