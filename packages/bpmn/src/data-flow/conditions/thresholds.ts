/**
 * Checks whether two conditions such as `count(items[late]) > 3` can both be true. The general check for overlapping conditions
 * only tries sample values of variables. It cannot choose them so that a computed value, such as this count, reaches a threshold.
 */
import { isNumber, textOf, type FeelValue } from '@grevy/feel';
import type { Node } from '@grevy/feel/syntax';
import { constantOf, evaluate } from '../decision-tables/table.js';

interface Threshold {
  /** The syntax tree of the computed value, serialised so that two terms can be compared. */
  readonly term: string;
  readonly bound: FeelValue;
  /** The condition as a FEEL formula over the names `value` and `bound`. */
  readonly formula: string;
}

/**
 * Whether two comparisons can both be true. One case is that they compare the same term with numbers, and some integer satisfies
 * both. The other is that both allow equality of the same operands, as `a <= b` and `a >= b` do.
 */
export function thresholdsOverlap(one: Node, other: Node): boolean {
  const shared = includedBoundOf(one);
  if (shared !== undefined && shared === includedBoundOf(other)) return true;
  const [first, second] = [thresholdOf(one), thresholdOf(other)];
  if (first === undefined || first.term !== second?.term) return false;
  const both = [first, second];
  return both
    .flatMap(({ bound }) => [-1, 0, 1].map((offset) => evaluate('floor(bound) + offset', { bound, offset })))
    .some((value) => both.every(({ formula, bound }) => evaluate(formula, { value, bound }) === true));
}

function thresholdOf(node: Node): Threshold | undefined {
  if (node.kind !== 'comparison') return undefined;
  const { left, right, operator } = node;
  const isMirrored = constantOf(left) !== undefined;
  const bound = constantOf(isMirrored ? left : right) ?? null;
  if (!isNumber(bound)) return undefined;
  const term = textOfTree(isMirrored ? right : left);
  return { term, bound, formula: isMirrored ? `bound ${operator} value` : `value ${operator} bound` };
}

/**
 * For a comparison that includes equality, such as `date(due) <= today()`, returns a key made of its operands, regardless of
 * their order.
 */
function includedBoundOf(node: Node): string | undefined {
  if (node.kind !== 'comparison' || !['=', '<=', '>='].includes(node.operator)) return undefined;
  return [node.left, node.right].map(textOfTree).sort().join();
}

function textOfTree(tree: Node): string {
  return JSON.stringify(tree, function (this: Node, key, part: unknown) {
    return this.kind === 'literal' && key === 'value' ? textOf(this.value) : part;
  });
}
