/**
 * Divides the values of a decision table's input into numbered classes, so that each cell becomes a set of class numbers. Class 0
 * has the values of other types, and class 1 is null. The further classes are the constants in the cells and the ranges around
 * them: for the constants 5 and 9, they are "below 5", 5, "between 5 and 9", 9 and "above 9".
 */
import { compareNumbers, isNumber, textOf, type FeelValue } from '@grevy/feel';
import type { Node } from '@grevy/feel/syntax';
import { differenceOf, EVERYTHING, unionOf, type Interval, type Intervals } from './intervals.js';
import { commonestType, constantOf, constantsOf, evaluate, typeOf, type Cell, type Column } from './table.js';

const NULL = 1;
const FIRST_GAP = 2;

export class Axis {
  readonly #type: string | undefined;
  readonly #isInteger: boolean;
  readonly #constants: readonly FeelValue[];

  /**
   * Creates the axis for one input expression of a decision table.
   * @param columns all columns with this input expression, such as one for a lower bound and one for an upper bound
   */
  constructor(
    readonly name: string,
    readonly columns: readonly Column[],
    getsIntegers: boolean,
  ) {
    const values = columns
      .flatMap(({ cells, allowed }) => [...cells.values(), ...(allowed ? [allowed] : [])])
      .flatMap(constantsOf);
    this.#type = commonestType(values);
    this.#isInteger =
      getsIntegers || columns.some(({ typeRef }) => typeRef === 'integer' || typeRef === 'long');
    this.#constants = (this.#type === 'boolean' ? [false, true] : values)
      .filter((value) => typeOf(value) === this.#type)
      .sort(compare)
      .filter((value, index, sorted) => index === 0 || compare(sorted[index - 1] ?? null, value) !== 0);
  }

  /**
   * Returns the equivalence classes of the column's values that a cell of the decision table matches. Returns undefined if the
   * cell's test uses anything other than constants of the column's type.
   */
  matchedBy({ nodes, isNegated }: Cell): Intervals | undefined {
    if (nodes.length === 0) return EVERYTHING;
    const intervals = nodes.map((node) => this.#intervalOf(node));
    if (!intervals.every((each) => each !== undefined)) return undefined;
    if (!isNegated) return unionOf(intervals);
    // A test such as `< 5` gives null for null or a value of another type, and so does `not(< 5)`. Such a negated test therefore
    // matches only values of the column's type.
    const isOrdered = nodes.some(({ kind }) => kind === 'range' || kind === 'input comparison');
    const first = isOrdered ? FIRST_GAP : intervals.every(([start]) => start === NULL) ? 0 : NULL;
    return differenceOf([[first, Infinity]], unionOf(intervals));
  }

  /**
   * Returns an example value for a message, taken from the given equivalence classes of the column's values. A constant is
   * preferred to a description such as `above 5`. Returns undefined if the classes are empty.
   */
  exampleOf(classes: Intervals): string | undefined {
    const firsts = classes.flatMap(([start, end]) => {
      const first = Math.max(start, FIRST_GAP);
      return [first, first + 1].filter((index) => index < end);
    });
    const constant = firsts.map((index) => this.constantAt(index)).find((value) => value !== undefined);
    if (constant !== undefined) return textOf(constant);
    const gap = firsts.find((index) => index % 2 === 0 && !this.#isEmptyGap(index));
    if (gap === undefined)
      return classes.some(([start, end]) => start <= NULL && NULL < end) ? 'null' : undefined;
    const [low, high] = [this.constantAt(gap - 1), this.constantAt(gap + 1)];
    if (this.#type === 'string') return 'any other string';
    if (low === undefined) return high === undefined ? 'not null' : `below ${textOf(high)}`;
    return high === undefined ? `above ${textOf(low)}` : `between ${textOf(low)} and ${textOf(high)}`;
  }

  /**
   * Returns the value of the equivalence class with this index, or undefined if the class is a range instead of a single
   * constant.
   */
  constantAt(index: number): FeelValue | undefined {
    return this.#constants[(index - FIRST_GAP - 1) / 2];
  }

  #isEmptyGap(index: number): boolean {
    const [low = null, high = null] = [this.constantAt(index - 1), this.constantAt(index + 1)];
    if (this.#type === 'date') return evaluate('high - low = @"P1D"', { low, high }) === true;
    if (this.#isInteger && isNumber(low)) return evaluate('floor(low) + 1 >= high', { low, high }) === true;
    return this.#type === 'boolean';
  }

  #intervalOf(node: Node): Interval | undefined {
    if (node.kind === 'literal' && node.value === null) return [NULL, NULL + 1];
    if (node.kind === 'range') {
      const [start, end] = [this.#classOf(node.start.value), this.#classOf(node.end.value)];
      if (start === undefined || end === undefined) return undefined;
      return [node.start.closed ? start : start + 1, node.end.closed ? end + 1 : end];
    }
    const at = this.#classOf(node.kind === 'input comparison' ? node.right : node);
    if (at === undefined) return undefined;
    if (node.kind !== 'input comparison') return [at, at + 1];
    const bound = node.operator === '<' || node.operator === '>=' ? at : at + 1;
    return node.operator.startsWith('<') ? [FIRST_GAP, bound] : [bound, Infinity];
  }

  #classOf(node: Node): number | undefined {
    const value = constantOf(node);
    if (value === undefined || typeOf(value) !== this.#type) return undefined;
    let [low, high] = [0, this.#constants.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if (compare(this.#constants[middle] ?? null, value) < 0) low = middle + 1;
      else high = middle;
    }
    return FIRST_GAP + 1 + 2 * low;
  }
}

/** Orders two constants of one type. */
export function compare(one: FeelValue, other: FeelValue): number {
  if (isNumber(one) && isNumber(other)) return compareNumbers(one, other);
  if (typeof one === 'boolean') return Number(one) - Number(other === true);
  return Number(evaluate('if one < other then -1 else if one > other then 1 else 0', { one, other }));
}
