/**
 * Determines which texts a model itself can write into a connector's input, whatever values its variables have (ADR 157). The
 * input mapping is traced back through earlier mappings and scripts, and `?` stands for text that comes from a variable. For
 * example, `="https://erp.example/orders/" + id` gives `https://erp.example/orders/?`, and `=if isTest then "http://test" else
 * url` gives both `http://test` and `?`.
 */
import { type Node, readExpression } from '@grevy/feel/syntax';
import type { InputMapping } from '../gateway/deployed-model.js';
import { MAX_TRACED_CHARACTERS, MAX_TRACED_TEXTS } from '../limits.js';

type Path = readonly string[];

/** A function that returns the texts that a variable, or a field of it, may contain. The path begins with the variable's name. */
type Scope = (path: Path) => readonly string[];

/**
 * The placeholder for unknown text from a variable. A question mark is used because it ends the host part of a URL, so the text
 * after it is never mistaken for a host.
 */
const UNKNOWN = ['?'];

/** A mapping, or an entry of a context. */
interface Definition {
  readonly target: Path;
  readonly textsAt: (below: Path) => readonly string[];
}

/**
 * Returns the texts that the mappings can write to an input. A server secret appears in them as `{{secrets.NAME}}`, like a
 * connector secret.
 */
export function writtenTextsOf(mappings: readonly InputMapping[], input: Path): readonly string[] {
  const definitions = mappings.map(({ source, target }): Definition => ({
    target: target.split('.').map((name) => name.trim()),
    textsAt: once((below) => inSource(source, below, scope)),
  }));
  const scope = scopeOf(definitions, ([root, kind, name]) =>
    root === 'camunda' && kind === 'secrets' ? [`{{secrets.${name}}}`] : UNKNOWN,
  );
  return scope(input);
}

function scopeOf(definitions: readonly Definition[], outer: Scope): Scope {
  return (path) => {
    const found = definitions.filter(({ target }) => target.every((name, at) => name === (path[at] ?? name)));
    if (found.length === 0) return outer(path);
    return union(found.flatMap(({ target, textsAt }) => textsAt(path.slice(target.length))));
  };
}

/** Wraps `trace` so that each path is traced only once. This also ends cycles, such as a mapping from `url` to `url`. */
function once(trace: Definition['textsAt']): Definition['textsAt'] {
  const traced = new Map<string, readonly string[]>();
  let isActive = false;
  return (below) => {
    if (isActive) return UNKNOWN;
    isActive = true;
    const texts = traced.get(String(below)) ?? trace(below);
    isActive = false;
    traced.set(String(below), texts);
    return texts;
  };
}

function inSource(source: string, path: Path, scope: Scope): readonly string[] {
  if (!source.startsWith('=')) return [source.replace(/^\s*camunda\.(secrets\.\S+)\s*$/, '{{$1}}')];
  const parsed = readExpression(`${source.slice(1)}\n`);
  return parsed.ok ? inNode(parsed.node, path, scope) : UNKNOWN;
}

function inNode(node: Node, path: Path, scope: Scope): readonly string[] {
  if (node.kind === 'literal') return typeof node.value === 'string' ? [node.value] : UNKNOWN;
  if (node.kind === 'variable') return scope([node.name, ...path]);
  if (node.kind === 'if')
    return union([node.consequence, node.alternative].flatMap((branch) => inNode(branch, path, scope)));
  if (node.kind === 'list') return union(node.items.flatMap((item) => inNode(item, path, scope)));
  if (node.kind === 'chain') {
    const names = node.steps.flatMap((step) => (step.kind === 'path' ? [step.name] : []));
    return inNode(node.base, [...names, ...path], scope);
  }
  if (node.kind === 'arithmetic') {
    const ends = node.rest.map(({ operand }) => inNode(operand, [], scope));
    return ends.reduce(concatenated, inNode(node.first, [], scope));
  }
  if (node.kind !== 'context') return union(inParts(node, scope));
  // An entry of a context sees the entries before it.
  const entries: Definition[] = [];
  for (const { key, value } of node.entries) {
    const before = scopeOf([...entries], scope);
    entries.push({ target: [key], textsAt: once((below) => inNode(value, below, before)) });
  }
  return scopeOf(entries, () => UNKNOWN)(path);
}

/**
 * Collects the texts from all operands of a node. Any of them may become the result, because a function such as `get value` can
 * return a text from its arguments.
 */
function inParts(parent: object, scope: Scope): readonly string[] {
  return Object.values(parent).flatMap((part: unknown) => {
    if (typeof part !== 'object' || part === null) return [];
    return 'kind' in part ? inNode(part as Node, [], scope) : inParts(part, scope);
  });
}

function concatenated(starts: readonly string[], ends: readonly string[]): readonly string[] {
  return union(starts.flatMap((start) => ends.map((end) => (start + end).slice(0, MAX_TRACED_CHARACTERS))));
}

function union(texts: readonly string[]): readonly string[] {
  return texts.length === 0 ? UNKNOWN : [...new Set(texts)].slice(0, MAX_TRACED_TEXTS);
}
