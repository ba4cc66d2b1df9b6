/** Finds the constants with which a condition compares its variables. */
import { isNumber, isTemporal, textOf, type FeelValue } from '@grevy/feel';
import type { CallNode, Node } from '@grevy/feel/syntax';
import { constantOf } from '../decision-tables/table.js';
import { partsOfTest } from '../unary-tests.js';

export interface Comparison {
  /** The path of a variable, or of an entry such as `order.total`. */
  readonly path: string;
  readonly constant: FeelValue;
  /**
   * What the condition compares: the value itself (`value`), the number or time that a string is parsed to (`text`), a list's
   * items (`items`), their number (`count`), or a string's length (`length`).
   */
  readonly of: 'value' | 'text' | 'items' | 'count' | 'length';
  readonly isOrdered: boolean;
  /**
   * Whether the value goes through a calculation before it is compared, as in `x * 2 > 10`. The result of the comparison may then
   * change at a value that is not one of the constants.
   */
  readonly isOperand?: boolean;
}

/**
 * The maximum length of a numeric constant for which the analysis is exact. Sample values between two constants are stored as
 * doubles, which are precise enough only for numbers up to this length.
 */
const MAX_NUMBER_LENGTH = 12;
/** An arbitrary number that is tried in place of a value that is not constant. */
const SOME_NUMBER = 1;
/**
 * A very large sample value. It is tried too, because in a comparison such as `x / 1000 > 5` the result changes far from the
 * constants.
 */
const LARGE_NUMBER = 1_000_000_000;

const MEASURES: ReadonlyMap<string, Comparison['of']> = new Map([
  ...['number', 'date', 'time', 'date and time', 'duration'].map((name) => [name, 'text'] as const),
  ...['sum', 'min', 'max', 'mean', 'any', 'all'].map((name) => [name, 'items'] as const),
  ['count', 'count'],
  ['is empty', 'count'],
  ['string length', 'length'],
]);
/** Sample values for a time that is compared with the current time: one in the past, and one in the future. */
const DISTANT_TIMES: ReadonlyMap<string, readonly string[]> = new Map([
  ['date', ['2000-01-01', '2200-01-01']],
  ['date and time', ['2000-01-01T00:00:00Z', '2200-01-01T00:00:00Z']],
]);

export class Comparisons {
  readonly all: Comparison[] = [];
  /**
   * Whether the condition only compares variables with constants. If so, all values between two constants give the same result,
   * so a few samples cover all cases. Otherwise, the constants merely suggest values to try.
   */
  isExact = true;
  comparesVariables = false;

  constructor(condition: Node) {
    this.#readTest(condition);
  }

  #readTest(node: Node): void {
    switch (node.kind) {
      case 'literal':
        return;
      case 'and':
      case 'or':
        return node.operands.forEach((operand) => this.#readTest(operand));
      case 'if':
        return [node.condition, node.consequence, node.alternative].forEach((part) => this.#readTest(part));
      case 'comparison': {
        const { left, right, operator } = node;
        const isOrdered = operator !== '=' && operator !== '!=';
        if (constantOf(left) !== undefined) return this.#compare(right, [left], isOrdered);
        return this.#compare(left, [right], isOrdered);
      }
      case 'between':
        return this.#compare(node.value, [node.low, node.high], true);
      case 'in': {
        const isOrdered = node.tests.some(hasBound);
        return this.#compare(node.value, node.tests.flatMap(operandsOf), isOrdered, 'items');
      }
      case 'call':
        return this.#readCall(node);
      default:
        return this.#follow(node, [true], false);
    }
  }

  #readCall(node: CallNode): void {
    const [first, ...others] = argumentsOf(node);
    if (first === undefined) return this.#follow(node, [], false);
    if (others.length === 0 && node.name === 'not') return this.#readTest(first);
    if (others.length === 0 && node.name === 'is defined') return this.#follow(first, [null], false);
    this.isExact = false;
    if (node.name === 'list contains')
      others.forEach((item) => this.#compare(item, operandsOf(first), false, 'items'));
    else this.#follow(node, node.name === 'is empty' ? [0] : [true], false);
  }

  /**
   * Records the comparisons of `subject` with the other operands.
   * @param ofOthers which aspect of a non-constant operand is compared, such as its value or its items
   */
  #compare(
    subject: Node,
    others: readonly Node[],
    isOrdered: boolean,
    ofOthers: Comparison['of'] = 'value',
  ): void {
    const constants = others.map(constantOf).filter((value) => value !== undefined);
    if (constants.length === others.length) return this.#follow(subject, constants, isOrdered);
    this.isExact = false;
    const own = constantOf(subject);
    const variables = others.filter((other) => constantOf(other) === undefined);
    this.comparesVariables ||= own === undefined;
    this.#follow(subject, [...constants, SOME_NUMBER], isOrdered);
    for (const other of variables)
      this.#follow(other, [own ?? SOME_NUMBER], isOrdered, isOrdered ? 'value' : ofOthers);
  }

  /** Finds the variables from which the operand `node` is computed, and records that each is compared with `constants`. */
  #follow(
    node: Node,
    constants: readonly FeelValue[],
    isOrdered: boolean,
    of: Comparison['of'] = 'value',
  ): void {
    const path = pathOf(node);
    if (path !== undefined) {
      this.isExact &&= constants.every(isPlain);
      for (const constant of constants.length === 0 ? [null] : constants)
        this.all.push({ path, constant, of, isOrdered });
      return;
    }
    if (constantOf(node) !== undefined) return;
    if (isTest(node)) return this.#readTest(node);
    this.isExact = false;
    if (node.kind === 'negation' || node.kind === 'arithmetic') {
      const operands =
        node.kind === 'negation' ? [node.operand] : [node.first, ...node.rest.map(({ operand }) => operand)];
      const tried = [...constants, ...(constants.some(isNumber) ? [0, LARGE_NUMBER] : [])];
      const known = this.all.length;
      for (const operand of operands) this.#follow(operand, tried, true, of);
      this.all.push(...this.all.splice(known).map((each) => ({ ...each, isOperand: true })));
    } else if (node.kind === 'call') this.#followCall(node, constants, isOrdered, of);
  }

  #followCall(
    node: CallNode,
    constants: readonly FeelValue[],
    isOrdered: boolean,
    of: Comparison['of'],
  ): void {
    const given = argumentsOf(node);
    const ownConstants = given.map(constantOf).filter((value) => value !== undefined);
    const distant = DISTANT_TIMES.get(node.name) ?? [];
    const fitting = constants.filter((value) => isTemporal(value) && value.kind.includes(node.name));
    const tried =
      distant.length === 0 ? [...constants, ...ownConstants] : fitting.length > 0 ? fitting : distant;
    for (const argument of given) this.#follow(argument, tried, isOrdered, MEASURES.get(node.name) ?? of);
  }
}

/**
 * Returns the paths of the variables that must have a value for a condition to be true. For example, `order.total > 5` returns
 * `order.total`.
 */
export function requiredPathsOf(node: Node): readonly string[] {
  const required = (subject: Node, others: readonly Node[]): readonly string[] => {
    const path = pathOf(subject);
    return path !== undefined && others.every((other) => (constantOf(other) ?? null) !== null) ? [path] : [];
  };
  switch (node.kind) {
    case 'and':
      return node.operands.flatMap(requiredPathsOf);
    case 'comparison':
      return node.operator === '!='
        ? []
        : [...required(node.left, [node.right]), ...required(node.right, [node.left])];
    case 'between':
      return required(node.value, [node.low, node.high]);
    case 'in': {
      const operands = node.tests.flatMap(operandsOf);
      // The unary test `true` accepts every value, so the condition can be true whatever the variables are.
      return operands.some((operand) => constantOf(operand) === true) ? [] : required(node.value, operands);
    }
    default:
      return required(node, []);
  }
}

export function pathOf(node: Node): string | undefined {
  if (node.kind === 'variable') return node.name.includes('.') ? undefined : node.name;
  if (node.kind !== 'chain') return undefined;
  const steps = node.steps.map((step) =>
    step.kind === 'path' && !step.name.includes('.') ? step.name : undefined,
  );
  const names = [pathOf(node.base), ...steps];
  return names.includes(undefined) ? undefined : names.join('.');
}

/** Whether the result is true, false or null, whatever the variables are. */
function isTest(node: Node): boolean {
  if (node.kind === 'call')
    return ['not', 'is defined', 'list contains'].includes(node.name) && argumentsOf(node).length > 0;
  return ['and', 'or', 'comparison', 'between', 'in'].includes(node.kind);
}

function argumentsOf({ arguments: given }: CallNode): readonly Node[] {
  return given.kind === 'positional' ? given.values : given.values.map(({ value }) => value);
}

function operandsOf(test: Node): readonly Node[] {
  return partsOfTest(test)?.flatMap(operandsOf) ?? [test];
}

function hasBound(test: Node): boolean {
  return (
    test.kind === 'range' || test.kind === 'input comparison' || (partsOfTest(test)?.some(hasBound) ?? false)
  );
}

/**
 * Whether a comparison with this constant can be analysed exactly by trying nearby sample values. That is not possible for a very
 * long number. It is not possible for a date or time either, because variables store these as strings.
 */
function isPlain(constant: FeelValue): boolean {
  if (!isNumber(constant)) return !isTemporal(constant);
  const text = textOf(constant);
  return /^-?[\d.]+$/.test(text) && text.length <= MAX_NUMBER_LENGTH;
}
