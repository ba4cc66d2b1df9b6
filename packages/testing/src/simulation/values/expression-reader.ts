/** Analyzes expressions for the values that decide their outcomes, and adds those values to the domains of their variables. */
import { literalOf } from '@grevy/bpmn/data-flow';
import { readExpression, readUnaryTests, type IteratorNode, type Node } from '@grevy/feel/syntax';
import type { JsonValue } from '@grevy/client';
import { Domain, type ValueType } from './domain.js';

/** The functions that return the length of a list. */
const COUNTING: ReadonlySet<string> = new Set(['count']);
/** The functions that take a list of numbers. */
const OF_NUMBERS: ReadonlySet<string> = new Set(['sum', 'min', 'max', 'mean', 'median', 'product', 'stddev']);
const OF_A_NUMBER: ReadonlySet<string> = new Set([
  'abs',
  'floor',
  'ceiling',
  'decimal',
  'modulo',
  'sqrt',
  'odd',
  'even',
  'round up',
  'round down',
  'round half up',
  'round half down',
]);
/** Functions whose first argument is a list. */
const OF_LISTS: ReadonlySet<string> = new Set([
  'list contains',
  'is empty',
  'all',
  'any',
  'sublist',
  'append',
  'concatenate',
  'index of',
  'distinct values',
  'flatten',
  'string join',
]);
const OF_STRINGS: ReadonlySet<string> = new Set([
  'contains',
  'starts with',
  'ends with',
  'matches',
  'upper case',
  'lower case',
  'string length',
  'substring',
  'trim',
  'split',
]);
const OF_TIMES: Readonly<Record<string, ValueType>> = {
  duration: 'duration',
  date: 'date',
  'date and time': 'date and time',
  number: 'digits',
};
const OTHER_TEXT = 'other';
/**
 * The test values for a number that is compared with the result of a calculation. The result is unknown in advance, so the values
 * range from very small to very large.
 */
const FAR_APART = [0, 1, 2, 1_000_000];
/** The maximum length of a chain of computed variables through which a comparison is traced back. */
const MAX_DEFINITION_HOPS = 3;

/** Resolves a name to its domain, including the names that `for`, `some`, `every` and filters bind. */
type Scope = (name: string) => Domain;

export class ExpressionReader {
  readonly #definitions: (readonly [name: string, value: Node])[] = [];

  /**
   * Creates a reader that adds what it finds to the given domain.
   * @param variables the domain of the top-level variables
   */
  constructor(private readonly variables: Domain) {}

  /**
   * Analyzes one expression, and adds what it reveals to the domains of its variables.
   * @param expected the type that the expression's context requires
   */
  read(text: string, expected?: ValueType | 'list'): void {
    const tree = readExpression(text);
    if (!tree.ok) return;
    const scope: Scope = (name) => this.variables.field(name);
    this.#visit(tree.node, scope);
    const place = placeOf(tree.node, scope);
    if (expected === 'list') place?.expectList();
    else if (expected === 'boolean') this.#decide(tree.node, scope);
    else if (expected !== undefined) place?.expect(expected);
  }

  /**
   * Records that the model computes a variable from an expression. The test values that are found for that variable are later
   * used to derive test values for the variables in the expression.
   */
  define(name: string, value: Node): void {
    this.#definitions.push([name, value]);
  }

  /**
   * Derives test values for the variables from which other variables are computed. For example, if `total` is computed from
   * `price`, the values for `total` lead to values for `price`. Call this after all expressions have been read.
   */
  finish(): void {
    const scope: Scope = (name) => this.variables.field(name);
    const definitions = this.#definitions.filter(([name]) => this.variables.fieldNames.includes(name));
    // Each expression that computes a variable is analyzed only once. Otherwise a variable that is computed from itself, as in `n
    // + 1`, would gain new test values in every round.
    const followed = new Set<number>();
    for (let hop = 0; hop < MAX_DEFINITION_HOPS; hop++) {
      for (const [index, [name, value]] of definitions.entries()) {
        const place = placeOf(value, scope);
        if (place !== undefined) place.absorb(scope(name));
        else if (scope(name).values.length > 0 && !followed.has(index)) {
          followed.add(index);
          for (const literal of scope(name).values) this.#compareWith(value, literal, scope);
        }
      }
    }
    this.variables.resolveProjections();
  }

  /** Returns the domain of the variable or entry that an expression refers to, if it is a plain reference. */
  place(text: string): Domain | undefined {
    const tree = readExpression(text);
    return tree.ok ? placeOf(tree.node, (name) => this.variables.field(name)) : undefined;
  }

  /** Reads the cells of one input column of a decision table. */
  readColumn(input: string, cells: readonly string[]): void {
    this.read(input);
    const column = this.place(input);
    if (column === undefined) return;
    const scope: Scope = (name) => this.variables.field(name);
    for (const cell of cells) {
      const tests = readUnaryTests(cell);
      if (!tests.ok || tests.node.kind === 'any') continue;
      for (const test of tests.node.tests) this.#test(column, test, scope);
    }
  }

  /** Visits an expression and its subexpressions, and collects the values that they compare with. */
  #visit(node: Node, scope: Scope): void {
    const visit = (child: Node): void => this.#visit(child, scope);
    switch (node.kind) {
      case 'variable':
        scope(node.name);
        return;
      case 'literal':
      case 'input':
        return;
      case 'list':
        return node.items.forEach(visit);
      case 'context':
        return node.entries.forEach(({ value }) => visit(value));
      case 'chain': {
        visit(node.base);
        let place = placeOf(node.base, scope);
        for (const step of node.steps) {
          if (step.kind === 'path') place = place?.field(step.name);
          else {
            const item = place?.item;
            if (isPosition(step.filter)) place = item;
            else this.#decide(step.filter, itemScope(item, scope));
          }
        }
        return;
      }
      case 'arithmetic':
        return argumentsOf(node).forEach((operand) => this.#expect(operand, operandTypeOf(node), scope));
      case 'negation':
        return this.#expect(node.operand, 'number', scope);
      case 'and':
      case 'or':
        return node.operands.forEach((operand) => this.#decide(operand, scope));
      case 'comparison':
        return this.#compare(node.left, node.right, scope);
      case 'input comparison':
        return visit(node.right);
      case 'between':
        this.#compare(node.value, node.low, scope);
        return this.#compare(node.value, node.high, scope);
      case 'instance of':
        return visit(node.value);
      case 'in': {
        visit(node.value);
        const place = placeOf(node.value, scope);
        if (place !== undefined) for (const test of node.tests) this.#test(place, test, scope);
        return;
      }
      case 'test':
        return visit(node.expression);
      case 'range':
        return [node.start.value, node.end.value].forEach(visit);
      case 'if':
        this.#decide(node.condition, scope);
        return [node.consequence, node.alternative].forEach(visit);
      case 'for':
      case 'some':
      case 'every': {
        const inner = iterationScope(node.iterators, scope);
        for (const { source } of node.iterators) {
          if (source.kind === 'values') this.#visit(source.list, inner);
          else for (const bound of [source.from, source.to]) this.#expect(bound, 'number', inner);
        }
        if (node.kind === 'for') return this.#visit(node.result, inner);
        return this.#decide(node.condition, inner);
      }
      case 'function':
        return;
      case 'method call':
        return visit(node.target);
      case 'call':
        return this.#call(node, scope);
    }
  }

  #expect(node: Node, type: ValueType, scope: Scope): void {
    this.#visit(node, scope);
    placeOf(node, scope)?.expect(type);
  }

  /** Reads an expression that is used as a boolean. */
  #decide(node: Node, scope: Scope): void {
    placeOf(node, scope)?.add(true, false);
    this.#visit(node, scope);
  }

  #call({ name, arguments: given }: Extract<Node, { kind: 'call' }>, scope: Scope): void {
    const values = given.kind === 'positional' ? given.values : given.values.map(({ value }) => value);
    for (const value of values) this.#visit(value, scope);
    const [first, second] = values;
    if (first === undefined) return;
    const wanted = second && literalOf(second);
    const place = placeOf(first, scope);
    // `max(a, b)` takes numbers, `max(a)` a list of them.
    if (OF_A_NUMBER.has(name) || (OF_NUMBERS.has(name) && second !== undefined)) {
      for (const value of values) placeOf(value, scope)?.expect('number');
      return;
    }
    if (OF_NUMBERS.has(name) && first.kind === 'for') {
      for (const { source } of first.iterators)
        if (source.kind === 'values') placeOf(source.list, scope)?.aggregate();
      placeOf(first.result, iterationScope(first.iterators, scope))?.expect('number');
    }
    if (place === undefined) {
      // Look through a nested string function, as in `contains(lower case(name), "a")`.
      if (OF_STRINGS.has(name)) this.#compareWith(first, wanted, scope);
    } else if (name === 'not') place.add(true, false);
    else if (name === 'is defined') place.allowAbsence();
    else if (OF_NUMBERS.has(name)) {
      place.aggregate();
      place.item.expect('number');
    } else if (OF_LISTS.has(name) || COUNTING.has(name)) {
      place.expectList();
      if (name === 'is empty') place.addLengthsNear(0);
      if (name === 'all' || name === 'any') place.item.add(true, false);
      if (name === 'list contains' && wanted !== undefined) place.item.add(wanted, differentFrom(wanted));
    } else if (OF_STRINGS.has(name)) {
      if (typeof wanted === 'string') place.add(wanted, OTHER_TEXT);
      else place.expect('string');
    } else {
      const type = OF_TIMES[name];
      if (type !== undefined) place.expect(type);
    }
  }

  #compare(left: Node, right: Node, scope: Scope): void {
    for (const side of [left, right]) this.#visit(side, scope);
    const [first, second] = [placeOf(left, scope), placeOf(right, scope)];
    if (first !== undefined && second !== undefined) first.equate(second);
    if (isNumeric(right)) first?.add(...FAR_APART);
    if (isNumeric(left)) second?.add(...FAR_APART);
    this.#compareWith(left, literalOf(right), scope);
    this.#compareWith(right, literalOf(left), scope);
  }

  #compareWith(node: Node, literal: JsonValue | undefined, scope: Scope): void {
    if (literal === undefined) return;
    const place = placeOf(node, scope);
    if (place !== undefined) return addAround(place, literal);
    // Only a comparison with a number or a string suggests further test values. A comparison such as `contains(name, "a") = true`
    // adds nothing, because test values have already been derived from the function's arguments.
    if (typeof literal !== 'number' && typeof literal !== 'string') return;
    if (node.kind === 'for')
      return this.#compareWith(node.result, literal, iterationScope(node.iterators, scope));
    const inside = argumentsOf(node);
    const places = inside.flatMap((inner) => placeOf(inner, scope) ?? []);
    const name = node.kind === 'call' ? node.name : '';
    const time = OF_TIMES[name];
    if (typeof literal === 'string' && time !== undefined) {
      for (const each of places) each.addTypical(time);
    } else if (typeof literal === 'number' && COUNTING.has(name)) {
      for (const each of places) each.addLengthsNear(literal);
    } else if (
      typeof literal === 'number' &&
      OF_NUMBERS.has(name) &&
      inside.length === 1 &&
      places.length === 1
    ) {
      for (const each of places) each.item.addNear(literal);
    } else if (typeof literal === 'number' && name === 'number') {
      for (const each of places) each.add(...near(literal).map(String));
    } else if (typeof literal === 'number' && name === 'string length') {
      for (const each of places) each.add(...near(literal).map(textOfLength));
    } else {
      // Compare each operand with the literal, because one operand alone can satisfy `price * amount > 100` or `upper case(name)
      // = "A"`.
      for (const inner of inside) this.#compareWith(inner, literal, scope);
      if (typeof literal === 'number') for (const each of places) each.add(1);
    }
  }

  #test(place: Domain, test: Node, scope: Scope): void {
    switch (test.kind) {
      case 'test': {
        const literal = literalOf(test.expression);
        if (literal !== undefined) addAround(place, literal);
        else if (test.expression.kind === 'list') {
          for (const item of test.expression.items) this.#test(place, { ...test, expression: item }, scope);
        } else this.#visit(test.expression, scope);
        return;
      }
      case 'range':
        return [test.start.value, test.end.value].forEach((end) => {
          const literal = literalOf(end);
          if (literal !== undefined) addAround(place, literal);
        });
      case 'input comparison': {
        const literal = literalOf(test.right);
        if (literal !== undefined) addAround(place, literal);
        return;
      }
      default:
        return this.#visit(test, scope);
    }
  }
}

function itemScope(item: Domain | undefined, outer: Scope): Scope {
  if (item === undefined) return outer;
  // Inside a filter, a name refers to an entry of the current item.
  return (name) => (name === 'item' ? item : item.field(name));
}

/** Returns the domain of the variable or entry that a node refers to, if it is a plain reference. */
function placeOf(node: Node, scope: Scope): Domain | undefined {
  if (node.kind === 'variable') return scope(node.name);
  if (node.kind !== 'chain') return undefined;
  return node.steps.reduce<Domain | undefined>(
    (place, step) =>
      step.kind === 'path' ? place?.field(step.name) : isPosition(step.filter) ? place?.item : place,
    placeOf(node.base, scope),
  );
}

function argumentsOf(node: Node): readonly Node[] {
  if (node.kind === 'arithmetic') return [node.first, ...node.rest.map(({ operand }) => operand)];
  if (node.kind !== 'call') return [];
  const { arguments: given } = node;
  return given.kind === 'positional' ? given.values : given.values.map(({ value }) => value);
}

/** Whether a filter is an index, as in `items[1]`, which selects one item. A condition returns a list instead. */
function isPosition(filter: Node): boolean {
  return (
    literalOf(filter) !== undefined ||
    filter.kind === 'arithmetic' ||
    (filter.kind === 'variable' && filter.name === 'loopCounter')
  );
}

function isNumeric(node: Node): boolean {
  if (node.kind === 'arithmetic') return operandTypeOf(node) === 'number';
  return node.kind === 'call' && [OF_NUMBERS, OF_A_NUMBER, COUNTING].some((names) => names.has(node.name));
}

/** Returns the type of an arithmetic expression's operands, which may be strings because `+` also concatenates. */
function operandTypeOf(arithmetic: Node): ValueType {
  const isString = (node: Node): boolean =>
    typeof literalOf(node) === 'string' || (node.kind === 'call' && node.name === 'string');
  return argumentsOf(arithmetic).some(isString) ? 'string' : 'number';
}

/** The scope inside a `for`, `some` or `every`. */
function iterationScope(iterators: readonly IteratorNode[], outer: Scope): Scope {
  const bound = new Map<string, Domain>();
  const inner: Scope = (name) => bound.get(name) ?? outer(name);
  for (const { name, source } of iterators) {
    const list = source.kind === 'values' ? placeOf(source.list, inner) : undefined;
    bound.set(name, list?.item ?? new Domain());
  }
  return inner;
}

function near(value: number): readonly number[] {
  return [value - 1, value, value + 1];
}

/** The maximum length of a generated string, because longer strings would slow down every path. */
const MAX_TEXT_LENGTH = 1_000;

function textOfLength(length: number): string {
  return 'a'.repeat(Math.min(Math.max(length, 0), MAX_TEXT_LENGTH));
}

function addAround(place: Domain, literal: JsonValue): void {
  if (typeof literal === 'number') place.addNear(literal);
  else place.add(literal, differentFrom(literal));
}

function differentFrom(value: JsonValue): JsonValue {
  if (typeof value === 'boolean') return !value;
  if (typeof value === 'number') return value + 1;
  return OTHER_TEXT;
}
