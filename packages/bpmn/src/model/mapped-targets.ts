/**
 * Describes the structure of an element's mappings: each target, its expression, and the paths that the expression reads (spec 10
 * §5.3.1). The model check, migrations and corrections use this description. Execution does not, so it is built on first use.
 */
import { compile, type CompileResult } from '@grevy/feel';
import { readsOf, readWithEntryTexts, type Node } from '@grevy/feel/syntax';
import type { VariableMapping } from './variable-mapping.js';

export interface MappedTarget {
  /** The target's path: the variable's name followed by the field names, such as `['order', 'id']`. */
  readonly path: readonly string[];
  /** The last name of the path. */
  readonly name: string;
  /** The FEEL expression of the source, without `=`. It may end in a line comment. */
  readonly source: string;
  /** The entries, if the source is a context. The targets `a.b` and `a.c` are the same as a target `a` with `{b: …, c: …}`. */
  readonly fields: readonly MappedTarget[];
  /**
   * The variables and earlier targets that the source expression reads. If the source is a context, reads between its own entries
   * are not included.
   */
  readonly reads: readonly MappedRead[];
  /**
   * Set if the source expression is just a variable path, such as `order.id`. The target then gets the value of this read
   * unchanged.
   */
  readonly passes: MappedRead | undefined;
  /**
   * Compiles the source expression separately from the other mappings. If it reads earlier targets (see `reads`), the caller must
   * supply their values when evaluating it.
   */
  compiled(): CompileResult;
}

export interface MappedRead {
  /** The variable name and its fields as they are written, up to the first filter. */
  readonly path: readonly string[];
  /**
   * The target of an earlier mapping that this path reads; the innermost one if targets are nested. Undefined if the path reads a
   * variable of the surrounding scopes instead.
   */
  readonly target: MappedTarget | undefined;
  /** The rest of the path after `target`, or the whole path if there is no target. */
  readonly rest: readonly string[];
  /** Whether the read is inside a filter. The name may then be a field of the item, in which case no variable is read. */
  readonly isInFilter: boolean;
  /** Set if only the number of the value's items is read. */
  readonly isCounted?: true;
}

type Entries = VariableMapping['targets'];

const TARGETS = new WeakMap<Entries, readonly MappedTarget[]>();

/**
 * Returns one target for each variable that the mapping writes, in the order of evaluation. An output mapping to `a.b` gives a
 * target `a` without fields, because its result is merged into the existing variable.
 */
export function mappedTargetsOf(mapping: { readonly targets: Entries } | undefined): readonly MappedTarget[] {
  if (mapping === undefined) return [];
  const targets = TARGETS.get(mapping.targets) ?? readTargets(mapping.targets);
  TARGETS.set(mapping.targets, targets);
  return targets;
}

/** All targets at any depth, each before its fields. */
export function allTargetsOf(targets: readonly MappedTarget[]): readonly MappedTarget[] {
  return targets.flatMap((target) => [target, ...allTargetsOf(target.fields)]);
}

/** Returns the mapping targets that have no nested targets (`a.b`, but not its parent `a`), in the order of evaluation. */
export function leavesOf(targets: readonly MappedTarget[]): readonly MappedTarget[] {
  return allTargetsOf(targets).filter(({ fields }) => fields.length === 0);
}

/** The paths of outer variables on which a target depends, directly or through earlier targets. Each appears once. */
export function outerReadsOf(target: MappedTarget): readonly Pick<MappedRead, 'path' | 'isInFilter'>[] {
  const outer = new Map<string, Pick<MappedRead, 'path' | 'isInFilter'>>();
  const reached = new Set([target]);
  for (const { reads } of reached) {
    for (const read of reads) {
      const { path, target: earlier } = follow(read);
      const key = JSON.stringify(path);
      if (earlier !== undefined) reached.add(earlier);
      else outer.set(key, { path, isInFilter: read.isInFilter && outer.get(key)?.isInFilter !== false });
    }
  }
  return [...outer.values()];
}

/**
 * If a mapping target is an unchanged copy of an outer variable, returns the path of that variable. The value may have been
 * copied through earlier targets.
 */
export function originOf({ passes }: Pick<MappedTarget, 'passes'>): readonly string[] | undefined {
  const end = passes && follow(passes);
  return end?.target === undefined ? end?.path : undefined;
}

/**
 * Follows a read back through targets that only pass a value on, until it reaches an outer variable or a target that computes the
 * value.
 */
function follow(read: MappedRead): Pick<MappedRead, 'path' | 'target'> {
  let { target, rest } = read;
  while (target?.passes !== undefined)
    ({ target, rest } = innermost(target.passes.target, [...target.passes.rest, ...rest]));
  return { path: rest, target };
}

const FIELDS_BY_NAME = new WeakMap<MappedTarget, ReadonlyMap<string, MappedTarget>>();

function innermost(
  target: MappedTarget | undefined,
  rest: readonly string[],
): Pick<MappedRead, 'target' | 'rest'> {
  const [name] = rest;
  const field =
    target === undefined || name === undefined ? undefined : FIELDS_BY_NAME.get(target)?.get(name);
  return field === undefined ? { target, rest } : innermost(field, rest.slice(1));
}

/**
 * The entries of a FEEL context that have been evaluated so far. Entries that are functions are stored separately, because an
 * expression can call them but cannot read them as variables.
 */
interface Scope {
  readonly path: readonly string[];
  readonly values: Map<string, MappedTarget>;
  readonly functions: Map<string, MappedTarget>;
  readonly outer: Scope | undefined;
}

function newScope(path: readonly string[], outer?: Scope): Scope {
  return { path, values: new Map(), functions: new Map(), outer };
}

function find(
  scope: Scope | undefined,
  kind: 'values' | 'functions',
  name: string,
): MappedTarget | undefined {
  return scope && (scope[kind].get(name) ?? find(scope.outer, kind, name));
}

/** Builds the targets of a mapping. It assumes that every source parses, which the deployment has checked. */
function readTargets(entries: Entries): readonly MappedTarget[] {
  const scope = newScope([]);
  return entries.map(({ name, source }) => {
    const tree = readWithEntryTexts(source);
    const node: Node = tree.ok ? tree.node : { kind: 'literal', value: null };
    return addTarget(scope, { name, source, node }, tree.entryTexts);
  });
}

function addTarget(
  scope: Scope,
  { name, source, node }: { readonly name: string; readonly source: string; readonly node: Node },
  texts: ReadonlyMap<Node, string>,
): MappedTarget {
  const path = [...scope.path, name];
  const inner = newScope(path, scope);
  const fields = fieldsIn(node).map(({ key, value }) =>
    addTarget(inner, { name: key, source: texts.get(value) ?? '', node: value }, texts),
  );
  const isOwnField = ({ target }: MappedRead): boolean =>
    target !== undefined && path.every((each, index) => target.path[index] === each);
  const reads =
    fields.length === 0
      ? readsIn(node, scope)
      : fields.flatMap((field) => field.reads).filter((read) => !isOwnField(read));
  let compiled: CompileResult | undefined;
  const target: MappedTarget = {
    path,
    name,
    source: source.trim(),
    fields,
    reads,
    passes: isPath(node) ? reads[0] : undefined,
    compiled: () => (compiled ??= compile(source)),
  };
  if (fields.length > 0) FIELDS_BY_NAME.set(target, inner.values);
  scope[node.kind === 'function' ? 'functions' : 'values'].set(name, target);
  return target;
}

/**
 * Returns the entries of a context literal. The list is empty for a context that repeats a key or defines functions, because such
 * a context is treated as a single value.
 */
function fieldsIn(node: Node): readonly { readonly key: string; readonly value: Node }[] {
  if (node.kind !== 'context') return [];
  const keys = new Set(node.entries.flatMap(({ key, value }) => (value.kind === 'function' ? [] : key)));
  return keys.size === node.entries.length ? node.entries : [];
}

function readsIn(node: Node, scope: Scope): readonly MappedRead[] {
  const { paths, functions } = readsOf(node);
  const variables = paths.map((read): MappedRead => {
    const { path } = read;
    const earlier = find(scope, 'values', path[0] ?? '');
    return { ...read, ...innermost(earlier, earlier === undefined ? path : path.slice(1)) };
  });
  const calls = functions.flatMap((name): readonly MappedRead[] => {
    const target = find(scope, 'functions', name);
    return target === undefined ? [] : [{ path: [name], target, rest: [], isInFilter: false }];
  });
  return [...variables, ...calls];
}

function isPath(node: Node): boolean {
  if (node.kind !== 'chain') return node.kind === 'variable';
  const isQualifiedName = node.base.kind === 'variable' && node.steps.every(({ kind }) => kind === 'path');
  return isQualifiedName || (node.steps.length === 0 && isPath(node.base));
}
