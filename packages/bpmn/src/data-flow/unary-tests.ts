/** The parts of FEEL's unary tests, such as `< 5` and `[1..10]`. */
import type { Node } from '@grevy/feel/syntax';

/** Returns the values that a unary test compares its input with, or undefined if the node is a plain value and not a test. */
export function partsOfTest(node: Node): readonly Node[] | undefined {
  if (node.kind === 'test') return [node.expression];
  if (node.kind === 'input comparison') return [node.right];
  if (node.kind === 'range') return [node.start.value, node.end.value];
  return node.kind === 'list' ? node.items : undefined;
}

export function isOrderTest(node: Node): boolean {
  return node.kind === 'test'
    ? isOrderTest(node.expression)
    : node.kind === 'range' || node.kind === 'input comparison';
}

/**
 * Detects an `and` or `or` that was probably meant to follow a unary test, but is parsed as a part of it, as in `x in [1, 2] and
 * y`. A test that begins with a comparison, such as `? > 1 and ? < 5`, is assumed to be intended.
 */
export function swallowedOperatorOf([test]: readonly Node[]): 'and' | 'or' | undefined {
  const expression = test?.kind === 'test' ? test.expression : undefined;
  if (expression?.kind !== 'and' && expression?.kind !== 'or') return undefined;
  const first = expression.operands[0]?.kind ?? '';
  return ['list', 'literal', 'variable', 'chain'].includes(first) ? expression.kind : undefined;
}
