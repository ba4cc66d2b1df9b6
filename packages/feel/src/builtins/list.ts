/** List functions. Positions count from 1, or from the end if they are negative. */
import { BYTES, STEPS } from '../costs.js';
import type { EvaluationState } from '../evaluation.js';
import { LimitExceeded, UnexpectedFailure } from '../failures.js';
import { MAX_LIST_SIZE, MAX_STRING_LENGTH } from '../limits.js';
import { chargeMapAccess, heldBytes, hold, release, spend } from '../meter.js';
import { compareNumbers, isZero, toDouble, toPosition, type FeelNumber } from '../numbers/number.js';
import { contentKey, same } from '../values/equality.js';
import { deeper } from '../values/depth.js';
import { FeelError } from '../values/error.js';
import { joinTexts } from '../values/join-texts.js';
import { FeelFunction, type FeelList, type FeelValue, isList, isNumber } from '../values/value.js';
import { isComparableList, order } from '../values/order.js';
import { textOf } from '../values/text.js';
import { builtin, variadic, type Builtin } from './builtin.js';
import { sortedAsInJava } from './sort-order.js';

export const LIST_FUNCTIONS: readonly Builtin[] = [
  builtin('list contains', ['list', 'element'], ([list, element = null]) => {
    if (!isList(list)) return undefined;
    return list.some((item) => same(item, element));
  }),
  builtin('count', ['list'], ([list]) => (isList(list) ? list.length : undefined)),
  builtin('is empty', ['list'], ([list]) => (isList(list) ? list.length === 0 : undefined)),
  builtin('partition', ['list', 'size'], ([list, size], state) =>
    isList(list) && isNumber(size) ? partition(list, size, state) : undefined,
  ),
  extreme('min', -1),
  extreme('max', 1),
  logical('and', false),
  logical('all', false),
  logical('or', true),
  logical('any', true),
  builtin('sublist', ['list', 'start'], ([list, start]) =>
    isList(list) && isNumber(start) ? sublist(list, start) : undefined,
  ),
  builtin('sublist', ['list', 'start', 'length'], ([list, start, length]) =>
    isList(list) && isNumber(start) && isNumber(length)
      ? sublist(list, start, toPosition(length))
      : undefined,
  ),
  variadic('append', ['list', 'items'], ([list, items], state) =>
    isList(list) && isList(items) ? joined([list, items], state) : undefined,
  ),
  variadic('concatenate', ['lists'], ([lists], state) => (isList(lists) ? joined(lists, state) : undefined)),
  builtin('insert before', ['list', 'position', 'newItem'], ([list, position, item = null], state) => {
    if (!isList(list) || !isNumber(position)) return undefined;
    if (isZero(position)) return zeroPosition('position');
    const index = indexOfPosition(list, position);
    return joined([list.slice(0, index), [item], list.slice(index)], state);
  }),
  builtin('remove', ['list', 'position'], ([list, position], state) => {
    if (!isList(list) || !isNumber(position)) return undefined;
    if (isZero(position)) return zeroPosition('position');
    return joined(withoutPosition(list, toPosition(position)), state);
  }),
  listFunction('reverse', (list) => [...list].reverse()),
  builtin('index of', ['list', 'match'], ([list, match = null]) => {
    if (!isList(list)) return undefined;
    const mark = heldBytes();
    const key = typeof match === 'object' ? contentKey(match) : undefined;
    const matches = (item: FeelValue): boolean =>
      key === undefined ? same(item, match) : contentKey(item) === key;
    const positions: number[] = [];
    list.forEach((item, index) => matches(item) && positions.push(index + 1));
    release(mark);
    return positions;
  }),
  variadic('union', ['lists'], ([lists], state) =>
    isList(lists) ? distinct(joined(lists, state)) : undefined,
  ),
  listFunction('distinct values', distinct),
  listFunction('duplicate values', duplicates),
  listFunction('flatten', (list, state) => flatten(list, state)),
  builtin('sort', ['list', 'precedes'], ([list, precedes], state) => {
    if (!isList(list) || !(precedes instanceof FeelFunction)) return undefined;
    const { length } = precedes.parameters;
    if (length === 2) return sort(list, precedes, state);
    return new FeelError(`expect boolean function with 2 arguments, but found '${length}'`);
  }),
  builtin('string join', ['list'], ([list]) => join(list, '', '', '')),
  builtin('string join', ['list', 'delimiter'], ([list, delimiter]) => join(list, delimiter, '', '')),
  builtin('string join', ['list', 'delimiter', 'prefix', 'suffix'], ([list, delimiter, prefix, suffix]) =>
    prefix === null && suffix === null
      ? join(list, delimiter, '', '')
      : join(list, delimiter, prefix, suffix),
  ),
];

function listFunction(name: string, apply: (list: FeelList, state: EvaluationState) => FeelValue): Builtin {
  return builtin(name, ['list'], ([list], state) => {
    if (!isList(list)) return undefined;
    state.spend(list.length * STEPS.node);
    return apply(list, state);
  });
}

function checkSize(size: number): void {
  if (size > MAX_LIST_SIZE) throw new LimitExceeded(`A list would have more than ${MAX_LIST_SIZE} items`);
}

/** Concatenates the lists. An argument that is not a list is added as one item. */
function joined(lists: FeelList, state: EvaluationState): FeelList {
  const result: FeelValue[] = [];
  for (const part of lists) {
    if (isList(part)) for (const item of part) result.push(item);
    else result.push(part);
    checkSize(result.length);
  }
  state.spend((lists.length + result.length) * STEPS.node);
  return result;
}

/** Defines `min` (direction -1) or `max` (direction 1). If the items cannot be compared, the error lists them. */
function extreme(name: string, direction: -1 | 1): Builtin {
  return variadic(name, ['list'], ([list], state) => {
    if (!isList(list)) return undefined;
    state.spend(list.length);
    const [first, ...others] = list;
    if (first === undefined) return null;
    if (isComparableList(first) && others.every(isList)) {
      return others.length === 0 ? first : failOnLists(first, others);
    }
    if (list.some((item) => order(first, item) === undefined)) return notComparable(list);
    return others.reduce((best, item) => ((order(item, best) ?? 0) * direction > 0 ? item : best), first);
  });
}

function notComparable(list: FeelList): FeelError {
  return new FeelError(`${textOf(list)} is not comparable`);
}

function failOnLists(first: FeelValue, others: FeelList): never {
  const detail = `${textOf(first)} can not be compared to ${textOf(others[0] ?? null)}`;
  throw new UnexpectedFailure('java.lang.IllegalArgumentException', detail);
}

/**
 * Defines `all` or `any` in three-valued logic. `decisive` is the value that decides the result: false for `all`, true for `any`.
 */
function logical(name: string, decisive: boolean): Builtin {
  return variadic(name, ['list'], ([list], state) => {
    if (!isList(list)) return undefined;
    state.spend(list.length);
    if (list.includes(decisive)) return decisive;
    return list.every((item) => item === !decisive) ? !decisive : null;
  });
}

function zeroPosition(parameter: string): FeelError {
  return new FeelError(`${parameter} must be a non-zero number`);
}

/** Splits a list into lists of `size` items each. The last one may be shorter. */
function partition(list: FeelList, size: FeelNumber, state: EvaluationState): FeelValue {
  if (compareNumbers(size, 1) < 0) {
    return new FeelError(`'size' should be greater than zero but was '${textOf(size)}'`);
  }
  state.spend(list.length);
  const length = Math.floor(toDouble(size));
  hold(Math.ceil(list.length / length) * BYTES.entry + list.length * BYTES.item);
  const parts: FeelList[] = [];
  for (let start = 0; start < list.length; start += length) parts.push(list.slice(start, start + length));
  return parts;
}

/** Returns `length` items from the position `start`. Positions outside the list are ignored. */
function sublist(list: FeelList, start: FeelNumber, length = Infinity): FeelValue {
  if (isZero(start)) return zeroPosition('start position');
  const position = toPosition(start);
  if (position === 0) return [];
  const from = position > 0 ? position - 1 : list.length + position;
  return list.slice(Math.max(from, 0), Math.max(from + length, 0));
}

/** Converts a FEEL position to an array index, clamped to the bounds of the list. */
function indexOfPosition(list: FeelList, position: FeelNumber): number {
  const number = toPosition(position);
  const index = number > 0 ? number - 1 : list.length + number;
  return Math.min(Math.max(index, 0), list.length);
}

/**
 * Returns the sublists before and after the item at a 1-based position. A negative position counts from the end. The position 0
 * is a special case, which returns the whole list twice.
 */
function withoutPosition(list: FeelList, position: number): FeelList {
  if (position === 0) return [list, list];
  const index = position > 0 ? position - 1 : list.length + position;
  if (index < 0 || index >= list.length) return [list];
  return [list.slice(0, index), list.slice(index + 1)];
}

interface Group {
  readonly first: FeelValue;
  count: number;
}

/** Groups items of equal content, in the order in which they first occur. */
function groupEqual(list: FeelList): readonly Group[] {
  const mark = heldBytes();
  const groups: Group[] = [];
  const byKey = new Map<string, Group>();
  const others: Group[] = [];
  for (const item of list) {
    const key = contentKey(item);
    chargeMapAccess(key ?? '', byKey.size);
    const known = key === undefined ? others.find(({ first }) => same(first, item)) : byKey.get(key);
    if (known !== undefined) {
      known.count++;
      continue;
    }
    hold(2 * BYTES.entry);
    const group = { first: item, count: 1 };
    groups.push(group);
    if (key === undefined) others.push(group);
    else byKey.set(key, group);
  }
  release(mark);
  return groups;
}

function distinct(list: FeelList): FeelList {
  return groupEqual(list).map(({ first }) => first);
}

function duplicates(list: FeelList): FeelList {
  const repeated = groupEqual(list).filter(({ count }) => count > 1);
  return repeated.map(({ first }) => first);
}

function flatten(list: FeelList, state: EvaluationState): FeelList {
  const result: FeelValue[] = [];
  const visit = (items: FeelList, depth: number): void => {
    state.spend(items.length * STEPS.node);
    for (const item of items) {
      if (isList(item)) visit(item, deeper(depth));
      else result.push(item);
    }
    checkSize(result.length);
  };
  visit(list, 0);
  return result;
}

/**
 * Sorts stably. For each pair it calls `precedes(a, b)` and, if that is false, `precedes(b, a)`. The order of these calls matters
 * because they can appear in a DMN audit.
 */
function sort(list: FeelList, precedes: FeelFunction, state: EvaluationState): FeelValue {
  spend(list.length);
  let failure: FeelError | undefined;
  const isBefore = (left: FeelValue, right: FeelValue): boolean => {
    if (failure !== undefined) return false;
    state.enterCall();
    const result = precedes.invoke([left, right], state);
    state.leaveCall();
    if (typeof result === 'boolean') return result;
    const reason = `expected boolean but found '${textOf(result)}'`;
    failure = new FeelError(`fail to sort list by given precedes function: ${reason}`);
    return false;
  };
  const sorted = sortedAsInJava(list, (left, right) =>
    isBefore(left, right) ? -1 : isBefore(right, left) ? 1 : 0,
  );
  return failure ?? sorted;
}

/** Joins the strings of a list. Null items are skipped, and a null delimiter counts as an empty string. */
function join(
  list: FeelValue | undefined,
  delimiter: FeelValue | undefined,
  prefix: FeelValue | undefined,
  suffix: FeelValue | undefined,
): string | FeelError | undefined {
  const between = delimiter === null ? '' : delimiter;
  if (!isList(list) || typeof between !== 'string') return undefined;
  if (typeof prefix !== 'string' || typeof suffix !== 'string') return undefined;
  spend(list.length);
  const parts = list.filter((item) => item !== null);
  if (!parts.every((part) => typeof part === 'string')) {
    const items = joinTexts(list, textOf);
    return new FeelError(`expected a list of strings but found 'List(${items})'`);
  }
  const length = parts.reduce(
    (sum, part) => sum + part.length + between.length,
    prefix.length + suffix.length,
  );
  if (length > MAX_STRING_LENGTH) {
    throw new LimitExceeded(`A text would be longer than ${MAX_STRING_LENGTH} characters`);
  }
  return prefix + parts.join(between) + suffix;
}
