/** Finds `camunda.secrets.NAME` in an expression, and what the expression does with it (spec 36 §7). */
import type { Node } from './ast.js';
import { CAMUNDA_VARIABLE } from './camunda-context.js';
import { freeNamesOf } from './compiler/free-names.js';
import { readExpression } from './parser/grammar.js';

/**
 * How an expression uses a secret reference:
 * - `passed`: the secret reaches the result unchanged: whole, joined by `+`, in a context or in a branch of `if`.
 * - `list` and `branch context`: the secret is in a list, or in a context in a branch of `if`.
 * - `computed`: the secret is passed to a function or an operator.
 * - `literal`: the name appears inside a string literal, so it is not a reference.
 */
export type SecretUseKind = 'passed' | 'list' | 'branch context' | 'computed' | 'literal';

export interface SecretUse {
  /** The secret's name. It is empty if `camunda.secrets` is not followed by a name. */
  readonly name: string;
  readonly kind: SecretUseKind;
}

/**
 * Returns the uses of secrets in the order of the text, or an empty list if the text cannot be parsed.
 * @param expression the text without a leading `=`
 */
export function secretUsesOf(expression: string): readonly SecretUse[] {
  if (!expression.includes(CAMUNDA_VARIABLE) || !expression.includes('secrets')) return [];
  const parsed = readExpression(expression);
  if (!parsed.ok) return [];
  const uses = [...usesIn(parsed.node, 'passed', false)];
  const readsCamunda = freeNamesOf([parsed.node]).includes(CAMUNDA_VARIABLE);
  return readsCamunda ? uses : uses.filter(({ kind }) => kind === 'literal');
}

/** The names of the secrets that the expression refers to, each once. */
export function secretNamesOf(expression: string): readonly string[] {
  const references = secretUsesOf(expression).filter(({ name, kind }) => name !== '' && kind !== 'literal');
  return [...new Set(references.map(({ name }) => name))];
}

/**
 * Yields the references to secrets in a node of the syntax tree, each with the way in which it is used. If a reference is nested,
 * as in a list inside a function call, the outermost construct decides the kind of use. A construct that passes the value on
 * unchanged, such as a branch of `if`, is ignored for that.
 */
function* usesIn(node: Node, kind: SecretUseKind, isInBranch: boolean): Generator<SecretUse> {
  const within = (inner: SecretUseKind): SecretUseKind => (kind === 'passed' ? inner : kind);
  if (node.kind === 'literal') {
    if (typeof node.value !== 'string') return;
    for (const [, name = ''] of node.value.matchAll(/\bcamunda\.secrets\.([\w-]+)/g))
      yield { name, kind: 'literal' };
  } else if (node.kind === 'chain' && node.base.kind === 'variable' && node.base.name === CAMUNDA_VARIABLE) {
    const [first, second, ...others] = node.steps.map((step) => (step.kind === 'path' ? step.name : ''));
    if (first === 'secrets')
      yield { name: second ?? '', kind: others.length > 0 ? within('computed') : kind };
    for (const child of nodesIn(node.steps)) yield* usesIn(child, within('computed'), isInBranch);
  } else if (node.kind === 'if') {
    yield* usesIn(node.condition, within('computed'), isInBranch);
    yield* usesIn(node.consequence, kind, true);
    yield* usesIn(node.alternative, kind, true);
  } else {
    const inner = within(kindInside(node, isInBranch));
    for (const child of nodesIn(Object.values(node))) yield* usesIn(child, inner, isInBranch);
  }
}

function kindInside(node: Node, isInBranch: boolean): SecretUseKind {
  if (node.kind === 'list' || node.kind === 'for') return 'list';
  if (node.kind === 'context') return isInBranch ? 'branch context' : 'passed';
  const isConcatenation = node.kind === 'arithmetic' && node.rest.every(({ operator }) => operator === '+');
  return isConcatenation ? 'passed' : 'computed';
}

/** The `kind` values of the parts of the syntax tree that are not nodes. */
const WRAPPERS: ReadonlySet<unknown> = new Set(['path', 'filter', 'values', 'count', 'positional', 'named']);

/** Yields the outermost nodes that the given parts of a node contain. */
function* nodesIn(parts: readonly unknown[]): Generator<Node> {
  for (const part of parts) {
    if (typeof part !== 'object' || part === null) continue;
    if ('kind' in part && !WRAPPERS.has(part.kind)) yield part as Node;
    else yield* nodesIn(Object.values(part));
  }
}
