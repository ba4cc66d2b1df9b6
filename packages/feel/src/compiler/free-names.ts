/** Finds the variables that an expression reads, and the functions that it calls but does not define. */
import type { Arguments, CallNode, ChainNode, ContextNode, Node } from '../ast.js';

interface Options {
  /** Whether a loop's iterator can read the variables of the earlier iterators, as it can in forms. */
  readonly nestsIterators?: boolean;
  /** A callback that is called for each node of the syntax tree. */
  readonly onNode?: (node: Node) => void;
}

interface Free extends Options {
  readonly names: Set<string>;
  readonly calls: CallNode[];
  /** The variable paths found so far. They are collected only on request, because compiling does not need them. */
  readonly paths: FreePath[] | undefined;
  openFilters: number;
}

export interface FreePath {
  /** A variable, and the fields that follow it up to the first filter: `a`, `b` for `a.b[1].c`. */
  readonly path: readonly string[];
  /** Whether the path occurs in a filter, where its first name may be a field of the item instead of a variable. */
  readonly isInFilter: boolean;
  /** Set if the path is the whole argument of `count`, which reads none of the list's items. */
  readonly isCounted?: true;
}

/**
 * Returns the variable names that the nodes read, in order of first appearance. Names in a filter are included, although they may
 * be fields of the item.
 */
export function freeNamesOf(nodes: readonly Node[], options: Options = {}): readonly string[] {
  return [...freeOf(nodes, options).names];
}

/** The calls of functions that the expression does not define itself. */
export function freeCallsOf(nodes: readonly Node[], options: Options = {}): readonly CallNode[] {
  return freeOf(nodes, options).calls;
}

/** Each use of a variable with its fields, and the names of the functions that the expression calls but does not define. */
export function readsOf(node: Node): {
  readonly paths: readonly FreePath[];
  readonly functions: readonly string[];
} {
  const paths: FreePath[] = [];
  const { calls } = freeOf([node], {}, paths);
  return { paths, functions: [...new Set(calls.map(({ name }) => name))] };
}

/** Returns an expression and all expressions inside it. */
export function nodesOf(node: Node): readonly Node[] {
  const nodes: Node[] = [];
  freeOf([node], { onNode: (each) => nodes.push(each) });
  return nodes;
}

function freeOf(nodes: readonly Node[], options: Options, paths?: FreePath[]): Free {
  const free: Free = { ...options, names: new Set(), calls: [], paths, openFilters: 0 };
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
      if (bound.has(node.name)) return;
      free.names.add(node.name);
      free.paths?.push({ path: [node.name], isInFilter: free.openFilters > 0 });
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
      return collectChain(node, bound, free);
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
      collectArguments(node.arguments, visit);
      if (countsVariable(node, bound)) free.paths?.push(...free.paths.splice(-1).map(asCounted));
  }
}

function countsVariable({ name, arguments: args }: CallNode, bound: ReadonlySet<string>): boolean {
  const [list] = args.kind === 'positional' && name === 'count' && !bound.has(name) ? args.values : [];
  const base = list?.kind === 'chain' && list.steps.every(({ kind }) => kind === 'path') ? list.base : list;
  return base?.kind === 'variable' && !bound.has(base.name);
}

function asCounted(path: FreePath): FreePath {
  return { ...path, isCounted: true };
}

function withNames(bound: ReadonlySet<string>, names: readonly string[]): ReadonlySet<string> {
  return new Set([...bound, ...names]);
}

function collectChain({ base, steps }: ChainNode, bound: ReadonlySet<string>, free: Free): void {
  collect(base, bound, free);
  const variable = base.kind === 'variable' && !bound.has(base.name) ? free.paths?.pop() : undefined;
  if (variable !== undefined) {
    const path = [...variable.path];
    for (const step of steps) {
      if (step.kind === 'filter') break;
      path.push(step.name);
    }
    free.paths?.push({ ...variable, path });
  }
  free.openFilters += 1;
  for (const step of steps)
    if (step.kind === 'filter') collect(step.filter, withNames(bound, ['item']), free);
  free.openFilters -= 1;
}

function collectEntries(entries: ContextNode['entries'], outer: ReadonlySet<string>, free: Free): void {
  const bound = new Set(outer);
  const functions = new Set(entries.filter(({ value }) => value.kind === 'function').map(({ key }) => key));
  for (const { key, value } of entries) {
    const firstCall = free.calls.length;
    collect(value, bound, free);
    // A call from one function of a context to another, or to itself, is resolved within the context, so it is removed from the
    // free calls.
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
