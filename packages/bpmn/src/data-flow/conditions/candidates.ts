/**
 * Chooses sample values for a variable: the constants that it is compared with, one value in each gap between them, and values of
 * other types.
 */
import {
  fromJson,
  isNumber,
  isTemporal,
  textOf,
  toDouble,
  toJson,
  variableTextWithSeconds,
  type FeelValue,
} from '@grevy/feel';
import { DATA_FLOW_LIMITS } from '../../limits.js';
import { compare } from '../decision-tables/axis.js';
import { evaluate, typeOf } from '../decision-tables/table.js';
import { isNullable } from '../nulls.js';
import { allows, optionsOf, type Shape } from '../shape.js';
import type { Comparison } from './comparisons.js';

export interface Candidate {
  /**
   * The sample value. It is undefined if the sample is an object, because the fields of an object get sample values of their own.
   */
  readonly value: FeelValue | undefined;
  /** A FEEL comparison that describes the value, such as `total = 5`. */
  readonly text: string;
}

/**
 * For each FEEL type, the amount that is added to or subtracted from a constant to get a neighbouring sample value, as FEEL text.
 */
const STEPS: Readonly<Record<string, string>> = {
  number: '1',
  date: '@"P1D"',
  'years and months duration': '@"P1M"',
};
const TIME_STEP = '@"PT1H"';

/** The sample values to try for one variable. Each list begins with the simplest values. */
export interface Candidates {
  /**
   * The sample values of the expected types. A type is expected if a condition compares the variable with a constant of that
   * type.
   */
  readonly usual: readonly Candidate[];
  /** The `usual` values, plus null and an object. The object represents all other types. */
  readonly all: readonly Candidate[];
}

export function candidatesOf(
  path: string,
  comparisons: readonly Comparison[],
  hasEntries: boolean,
  shape: Shape | undefined,
): Candidates {
  const object = { value: undefined, text: `${path} = {}` };
  const options = (shape ? optionsOf(shape) : []).map((option): Comparison => ({
    path,
    constant: fromJson(JSON.stringify(option)),
    of: 'value',
    isOrdered: false,
  }));
  const isPossible = ({ value }: Candidate): boolean => shape === undefined || fits(value, shape);
  const usual = [
    ...(hasEntries ? [object] : []),
    ...comparedValues(path, [...comparisons, ...options]),
  ].filter(isPossible);
  const others = [{ value: null, text: `${path} = null` }, ...(hasEntries ? [] : [object])].filter(
    isPossible,
  );
  // If the contract allows neither an object nor any value that the conditions compare with, one unspecified non-null value is
  // tried instead.
  const some =
    usual.length === 0 && !isPossible(object) ? [{ value: undefined, text: `${path} != null` }] : [];
  const all = [...usual, ...others, ...some];
  return { usual: usual.length === 0 ? all : usual, all };
}

function fits(value: Candidate['value'], shape: Shape): boolean {
  const { scalars, isInteger, object, item } = shape;
  if (scalars.has('unknown')) return true;
  if (value === null) return isNullable(shape);
  if (value === undefined) return object !== undefined;
  if (typeof value === 'string') return allows(shape, value);
  if (typeof value === 'boolean') return scalars.has('boolean') && allows(shape, value);
  if (!isNumber(value)) return item !== undefined;
  const number = toDouble(value);
  return scalars.has('number') && allows(shape, number) && (isInteger !== true || Number.isInteger(number));
}

function comparedValues(path: string, comparisons: readonly Comparison[]): readonly Candidate[] {
  const candidates = [...Map.groupBy(comparisons, ({ of }) => of)].flatMap(([of, alike]) => {
    const constants = alike.map(({ constant }) => constant).filter((constant) => constant !== null);
    const isOrdered = alike.some((each) => each.isOrdered);
    const below = alike.some((each) => each.isOperand) ? constants.filter(isNumber) : [];
    const values = [
      ...[...Map.groupBy(constants, typeOf).values()].flatMap((each) => valuesAround(each, isOrdered)),
      ...below.map((high) => evaluate('ceiling(high) - 1', { high })),
    ];
    switch (of) {
      case 'value':
        return values.flatMap((value) => stored(path, value));
      case 'text':
        return values.flatMap((value) =>
          stored(
            path,
            isNumber(value) ? textOf(value) : isTemporal(value) ? variableTextWithSeconds(value) : value,
          ),
        );
      case 'items':
        return [...values.map((value) => [value]), constants].flatMap((list) => stored(path, list));
      case 'count':
        return sizesAmong(values).map((size) => ({
          value: Array<number>(size).fill(1),
          text: `count(${path}) = ${size}`,
        }));
      case 'length':
        return sizesAmong(values).map((size) => ({
          value: 'a'.repeat(size),
          text: `string length(${path}) = ${size}`,
        }));
    }
  });
  return [...new Map(candidates.map((candidate) => [candidate.text, candidate])).values()];
}

function stored(path: string, value: FeelValue): readonly Candidate[] {
  const written = toJson(value);
  return written.ok ? [{ value: fromJson(written.json), text: `${path} = ${written.json}` }] : [];
}

function sizesAmong(values: readonly FeelValue[]): readonly number[] {
  const sizes = values.filter(isNumber).map(toDouble);
  return sizes.filter(
    (size) => Number.isInteger(size) && size >= 0 && size <= DATA_FLOW_LIMITS.maxExampleItems,
  );
}

/**
 * Returns the constants and sample values around them.
 * @param constants values that all have the same type
 */
function valuesAround(constants: readonly FeelValue[], isOrdered: boolean): readonly FeelValue[] {
  const [first = null] = constants;
  if (typeof first === 'boolean') return [true, false];
  const strings = constants.filter((constant) => typeof constant === 'string');
  if (strings.length > 0) return stringsAround(strings, isOrdered);
  const sorted = constants
    .toSorted(compare)
    .filter((each, at, all) => at === 0 || compare(all[at - 1] ?? null, each) !== 0);
  const step = STEPS[typeOf(first)] ?? TIME_STEP;
  const next = isNumber(first) ? 'floor(low) + 1' : `low + ${step}`;
  const above = sorted.map((low, at) => {
    const high = sorted[at + 1];
    if (high === undefined) return evaluate(next, { low });
    return evaluate(`if ${next} < high then ${next} else low + (high - low) / 2`, { low, high });
  });
  const previous = isNumber(first) ? 'ceiling(high) - 1' : `high - ${step}`;
  return [...sorted, ...above, evaluate(previous, { high: sorted[0] ?? null })];
}

/**
 * Returns sample strings for a variable that is compared with these constants. If the comparisons use `<` or `>`, the samples
 * include strings just above each constant, such as the constant followed by a NUL character.
 */
function stringsAround(constants: readonly string[], isOrdered: boolean): readonly string[] {
  const known = new Set(constants);
  let other = 'other';
  while (known.has(other)) other += '?';
  if (!isOrdered) return [...known, other];
  const after = (text: string): string => {
    const nextDay = /^\d{4}-\d\d-\d\d$/.test(text) ? evaluate('string(date(text) + @"P1D")', { text }) : null;
    return typeof nextDay === 'string' ? nextDay : `${text}a`;
  };
  return [...known, ...constants.map(after), '', ...constants.map((text) => `${text}\0`)];
}
