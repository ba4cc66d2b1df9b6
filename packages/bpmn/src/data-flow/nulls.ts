/** Tracks how null propagates through shapes, and which conditions rule it out. */
import type { Node } from '@grevy/feel/syntax';
import { argumentsOf, strictArguments } from './built-ins.js';
import { orElse, type Shape } from './shape.js';

/** A variable name followed by field names, such as `['order', 'total']`. */
export type NamePath = readonly string[];

const NULL_TYPES = ['null', 'unproven-null'] as const;

export function isNullable({ scalars }: Shape): boolean {
  return NULL_TYPES.some((type) => scalars.has(type));
}

/** Returns the type of an operation's result, with null added if any operand may be null. */
export function withNullsOf(operands: readonly Shape[], result: Shape): Shape {
  return NULL_TYPES.filter((type) => operands.some(({ scalars }) => scalars.has(type))).reduce(
    orElse,
    result,
  );
}

/** Removes null from a shape, and from each nested field along the given path. */
export function withoutNull(shape: Shape, [name, ...rest]: NamePath = []): Shape {
  const scalars = new Set(shape.scalars);
  for (const type of NULL_TYPES) scalars.delete(type);
  const { object } = shape;
  const field = name === undefined ? undefined : object?.fields.get(name);
  if (!object || !field || name === undefined) return isNullable(shape) ? { ...shape, scalars } : shape;
  const fields = new Map(object.fields).set(name, { shape: withoutNull(field.shape, rest) });
  return { ...shape, scalars, object: { ...object, fields, variants: undefined } };
}

export function withUnprovenNull(shape: Shape): Shape {
  return shape.scalars.has('null') ? orElse(withoutNull(shape), 'unproven-null') : shape;
}

/** Returns the shape of a variable, given that the paths in `nonNull` are not null. */
export function narrowed(name: string, shape: Shape, nonNull: readonly NamePath[]): Shape {
  return nonNull.reduce((rest, [first, ...path]) => (first === name ? withoutNull(rest, path) : rest), shape);
}

/**
 * The paths that are not null if a condition has this result.
 * @param orNull the condition may also have been null, as in an `else`
 */
export function nonNullPaths(node: Node, result: boolean, orNull: boolean): readonly NamePath[] {
  const unlessNull = (...operands: readonly Node[]): readonly NamePath[] =>
    orNull ? [] : operands.flatMap(pathsIn);
  if (node.kind === 'and' || node.kind === 'or') {
    const [first = [], ...others] = node.operands.map((operand) => nonNullPaths(operand, result, orNull));
    if (result === (node.kind === 'and')) return [first, ...others].flat();
    return first.filter((path) =>
      others.every((paths) => paths.some((other) => other.join() === path.join())),
    );
  }
  if (node.kind === 'comparison') {
    const { left, right, operator } = node;
    if (operator !== '=' && operator !== '!=') return unlessNull(left, right);
    const [literal, other] = left.kind === 'literal' ? [left, right] : [right, left];
    const isEqual = result === (operator === '=');
    return literal.kind === 'literal' && isEqual === (literal.value !== null) ? pathsIn(other) : [];
  }
  if (node.kind === 'instance of') return result ? pathsIn(node.value) : [];
  if (node.kind === 'between') return unlessNull(node.value);
  if (node.kind === 'in') return result && !node.tests.some(isNullLiteral) ? unlessNull(node.value) : [];
  const [argument] = argumentsOf(node);
  if (node.kind !== 'call' || argument === undefined) return unlessNull(node);
  if (node.name === 'not') return nonNullPaths(argument, !result, orNull);
  return node.name !== 'is defined' ? unlessNull(node) : result ? pathsIn(argument) : [];
}

/** Returns the paths that make an expression null if they are null. */
function pathsIn(node: Node): readonly NamePath[] {
  if (node.kind === 'variable') return [[node.name]];
  if (node.kind === 'call') return strictArguments(node.name, argumentsOf(node)).flatMap(pathsIn);
  if (node.kind !== 'chain' || node.base.kind !== 'variable') return [];
  const names = node.steps.flatMap((step) => (step.kind === 'path' ? step.name : []));
  return [[node.base.name, ...(names.length === node.steps.length ? names : [])]];
}

function isNullLiteral(node: Node): boolean {
  if (node.kind === 'list') return node.items.some(isNullLiteral);
  return node.kind === 'test'
    ? isNullLiteral(node.expression)
    : node.kind === 'literal' && node.value === null;
}
