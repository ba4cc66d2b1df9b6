/** The names that an expression reads from its context, and the functions that it expects there. */
import type { Arguments, CallNode, ContextNode, Node } from '../ast.js';

interface Options {
  /** Whether an iterator of a loop sees the variables of those before it, as it does in forms. */
  readonly nestsIterators?: boolean;
  /** Called for each node. */
  readonly onNode?: (node: Node) => void;
}

interface Free extends Options {
  readonly names: Set<string>;
  readonly calls: CallNode[];
}

/** In order of first appearance. Names that only a filter's item may define are included. */
export function freeNamesOf(nodes: readonly Node[], options: Options = {}): readonly string[] {
  return [...freeOf(nodes, options).names];
}

/** The calls of functions that the expression does not define itself. */
export function freeCallsOf(nodes: readonly Node[], options: Options = {}): readonly CallNode[] {
  return freeOf(nodes, options).calls;
}

function freeOf(nodes: readonly Node[], options: Options): Free {
  const free: Free = { ...options, names: new Set(), calls: [] };
  for (const node of nodes) collect(node, new Set(), free);
  return free;
}

function collect(node: Node, bound: ReadonlySet<string>, free: Free): void {
  const visit = (child: Node): void => {
    collect(child, bound, free);
  };
  free.onNode?.(node);
  switch (node.kind) {
    case 'variable':
      if (!bound.has(node.name)) free.names.add(node.name);
      return;
    case 'literal':
    case 'input':
      return;
    case 'list':
      node.items.forEach(visit);
      return;
    case 'context':
      return collectEntries(node.entries, bound, free);
    case 'chain':
      visit(node.base);
      for (const step of node.steps)
        if (step.kind === 'filter') collect(step.filter, withNames(bound, ['item']), free);
      return;
    case 'arithmetic':
      visit(node.first);
      for (const { operand } of node.rest) visit(operand);
      return;
    case 'negation':
      return visit(node.operand);
    case 'and':
    case 'or':
      node.operands.forEach(visit);
      return;
    case 'comparison':
      return [node.left, node.right].forEach(visit);
    case 'input comparison':
      return visit(node.right);
    case 'between':
      return [node.value, node.low, node.high].forEach(visit);
    case 'instance of':
      return visit(node.value);
    case 'in':
      return [node.value, ...node.tests].forEach(visit);
    case 'test':
      return visit(node.expression);
    case 'range':
      return [node.start.value, node.end.value].forEach(visit);
    case 'if':
      return [node.condition, node.consequence, node.alternative].forEach(visit);
    case 'for':
    case 'some':
    case 'every': {
      const visible = new Set(bound);
      for (const { name, source } of node.iterators) {
        for (const part of source.kind === 'values' ? [source.list] : [source.from, source.to])
          collect(part, visible, free);
        if (free.nestsIterators === true) visible.add(name);
      }
      const names = node.iterators.map(({ name }) => name);
      if (node.kind === 'for') return collect(node.result, withNames(bound, [...names, 'partial']), free);
      return collect(node.condition, withNames(bound, names), free);
    }
    case 'function':
      if (node.body !== 'external') collect(node.body, withNames(bound, node.parameters), free);
      return;
    case 'method call':
      visit(node.target);
      return collectArguments(node.arguments, visit);
    case 'call':
      if (!bound.has(node.name)) free.calls.push(node);
      return collectArguments(node.arguments, visit);
  }
}

function withNames(bound: ReadonlySet<string>, names: readonly string[]): ReadonlySet<string> {
  return new Set([...bound, ...names]);
}

function collectEntries(entries: ContextNode['entries'], outer: ReadonlySet<string>, free: Free): void {
  const bound = new Set(outer);
  const functions = new Set(entries.filter(({ value }) => value.kind === 'function').map(({ key }) => key));
  for (const { key, value } of entries) {
    const firstCall = free.calls.length;
    collect(value, bound, free);
    // The functions of a context may call themselves and each other.
    if (value.kind === 'function') {
      for (const call of free.calls.splice(firstCall)) if (!functions.has(call.name)) free.calls.push(call);
    }
    bound.add(key);
  }
}

function collectArguments(args: Arguments, visit: (node: Node) => void): void {
  if (args.kind === 'positional') args.values.forEach(visit);
  else for (const { value } of args.values) visit(value);
}
