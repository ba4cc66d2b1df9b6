/**
 * The structure of an element's mappings: each target, its expression, and what that reads (spec 10 §5.3.1). The check, migrations
 * and corrections share it. Executing a model does not need the structure, so it is built on first use.
 */
import { compile, type CompileResult } from '@grevy/feel';
import { readsOf, readWithEntryTexts, type Node } from '@grevy/feel/syntax';
import type { VariableMapping } from './variable-mapping.js';

export interface MappedTarget {
  /** The variable, followed by its fields. */
  readonly path: readonly string[];
  /** The last name of the path. */
  readonly name: string;
  /** FEEL, without `=`. It may end in a line comment. */
  readonly source: string;
  /** The entries, if the source is a context. The targets `a.b` and `a.c` are the same as a target `a` with `{b: …, c: …}`. */
  readonly fields: readonly MappedTarget[];
  /** Everything that the source reads outside itself, so not what one of its fields reads from another. */
  readonly reads: readonly MappedRead[];
  /** The one read whose value the target gets unchanged, if the source is only a path. */
  readonly passes: MappedRead | undefined;
  /** The source by itself. A name for which `reads` has a target has to be looked up as that target's value. */
  compiled(): CompileResult;
}

export interface MappedRead {
  /** As written, up to the first filter: a name and its fields. */
  readonly path: readonly string[];
  /** The innermost earlier target that the path leads to. Undefined if the name is a variable of the surrounding scopes. */
  readonly target: MappedTarget | undefined;
  /** The end of the path that lies inside the value of `target`; the whole path without a target. */
  readonly rest: readonly string[];
  /** In a filter, the name may be a field of the item, and then nothing is read. */
  readonly isInFilter: boolean;
  /** Only if nothing but the number of the value's items is read. */
  readonly isCounted?: true;
}

type Entries = VariableMapping['targets'];

const TARGETS = new WeakMap<Entries, readonly MappedTarget[]>();

/** One target for each variable, in the order of evaluation. A nested output has no fields, because it merges with its variable. */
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

/** The targets without fields, in the order of evaluation. */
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

/** The path of the outer variable whose value a target gets unchanged, also through earlier targets. */
export function originOf({ passes }: Pick<MappedTarget, 'passes'>): readonly string[] | undefined {
  const end = passes && follow(passes);
  return end?.target === undefined ? end?.path : undefined;
}

/** Goes back through targets that only pass a value, to an outer path or to the target that computes the value. */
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

/** The entries of a context that already have a value. As in FEEL, a function can only be called, and is no variable. */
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

/** Deployment has made sure that every source can be parsed. */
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

/** A context that repeats a key or defines functions does not have one field for each entry, so it counts as one value. */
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
