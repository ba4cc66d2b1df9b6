/** Whether two texts are the same expression, apart from blanks, comments and redundant parentheses. */
import type { ChainNode, Node } from './ast.js';
import { readExpression } from './parser/grammar.js';
import { resultType } from './values/result-type.js';
import { quotedText } from './values/text.js';

/** Returns whether two texts are the same expression. A text that cannot be parsed equals only an identical text. */
export function isSameExpression(a: string, b: string): boolean {
  if (a === b) return true;
  const tree = canonicalTree(a);
  return tree !== undefined && tree === canonicalTree(b);
}

function canonicalTree(text: string): string | undefined {
  const parsed = readExpression(text);
  return parsed.ok
    ? JSON.stringify(parsed.node, (_, part: unknown) => (isNode(part) ? canonical(part) : part))
    : undefined;
}

/**
 * Returns whether a part of a syntax tree is a node, judging by its property `kind`. The steps of a chain have that property too,
 * which is harmless because `canonical` leaves them unchanged.
 */
function isNode(part: unknown): part is Node {
  return typeof part === 'object' && part !== null && 'kind' in part;
}

/**
 * Normalizes a node for comparison. The parser drops most parentheses, but those around the start of a chain leave a nested node,
 * which is flattened here.
 */
function canonical(node: Node): object {
  switch (node.kind) {
    case 'literal':
      return { type: resultType(node.value), literal: quotedText(node.value) };
    case 'chain':
      return canonicalChain(node);
    case 'arithmetic': {
      // `(a + b) * c` is flattened to one list of operations. That keeps the meaning, because such a list is applied from left to
      // right, without operator precedence.
      const { first, rest } = node;
      return first.kind === 'arithmetic' ? canonical({ ...first, rest: [...first.rest, ...rest] }) : node;
    }
    case 'and':
    case 'or': {
      const flat = (each: Node): readonly Node[] =>
        each.kind === node.kind && 'operands' in each ? each.operands.flatMap(flat) : [each];
      return { kind: node.kind, operands: flat(node) };
    }
    default:
      return node;
  }
}

/**
 * Flattens nested chains such as `(a.b).c`, and drops the parentheses around a variable. Parentheses around a range are kept,
 * because they change its meaning as a function's argument: a bare range is a value, but a range in parentheses is a unary test.
 */
function canonicalChain(node: ChainNode): object {
  const { base, steps } = node;
  if (base.kind === 'chain') return canonicalChain({ ...base, steps: [...base.steps, ...steps] });
  return base.kind === 'variable' && steps.length === 0 ? base : node;
}
