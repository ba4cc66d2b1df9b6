/** Compiles the expressions of processes and decisions, so that loops, filters and functions avoid repeating their work. */
import type { ChainNode, Node } from '../ast.js';
import { compileChain, compileFilter } from './chain.js';
import { chargedNode, compileKind } from './compile-node.js';
import { indexedPositions } from './equality-index.js';
import type { Compile, Evaluator } from './evaluator.js';
import { reusingResult } from './reused-result.js';

export function compileNode(node: Node): Evaluator {
  return chargedNode(compileKind(node, repeatsItsParts(node) ? repeatedCompiler() : compileNode));
}

function repeatsItsParts(node: Node): boolean {
  if (node.kind === 'chain') return node.steps.some(({ kind }) => kind === 'filter');
  return node.kind === 'for' || node.kind === 'some' || node.kind === 'every' || node.kind === 'function';
}

/** The kinds of node whose work can grow with a list. */
const REUSED_KINDS = new Set<Node['kind']>(['call', 'method call', 'chain', 'for', 'some', 'every']);

/** Returns a compiler for nodes that may be evaluated many times. It compiles each node once, although an index asks again. */
function repeatedCompiler(): Compile {
  const compiled = new Map<Node, Evaluator>();
  const compile: Compile = (node) => {
    const evaluate = compiled.get(node) ?? compileWhole(node.kind === 'chain' ? withPrefix(node) : node);
    compiled.set(node, evaluate);
    return evaluate;
  };
  const compileWhole = (node: Node): Evaluator => {
    const evaluate = chargedNode(
      node.kind === 'chain'
        ? compileChain(node, compile, (filter) =>
            compileFilter(filter, compile, indexedPositions(filter, compile)),
          )
        : compileKind(node, compile),
    );
    return REUSED_KINDS.has(node.kind) ? reusingResult(evaluate) : evaluate;
  };
  /** Makes `prices[active]` a node of its own in `prices[active][code = sku]`, so that its result can be reused. */
  const withPrefix = (node: ChainNode): ChainNode => {
    const last = node.steps.findLastIndex((step) => step.kind === 'filter' && step.filter.kind !== 'literal');
    if (last < 1) return node;
    const base = { ...node, steps: node.steps.slice(0, last) };
    compiled.set(base, compileWhole(base));
    return { ...node, base, steps: node.steps.slice(last) };
  };
  return compile;
}
