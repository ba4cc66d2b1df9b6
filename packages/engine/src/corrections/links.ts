/**
 * Describes how the parts of a variable that a mapping computes depend on parts of other variables (spec 13 §9.7). The code of
 * corrections calls such a variable a "copy", and each of its dependencies a "link".
 */
import { type Expression, leavesOf, type MappedTarget, mappedTargetsOf } from '@grevy/bpmn';
import { memoize } from '@grevy/protocol';
import { isWithin, type PathStep, type VariablePath } from '@grevy/protocol/variable-path';

export interface Link {
  /** The path within the mapped variable at which the source's value ends up. */
  readonly at: readonly PathStep[];
  /** The variable, or the part of one, that the mapping reads. It may be the target of an earlier mapping of the same element. */
  readonly source: VariablePath;
  /** Whether the expression passes the source's value on unchanged, instead of computing something from it. */
  readonly passes: boolean;
  /** Whether the name occurs in a filter, where it may be a field of the item rather than a variable. */
  readonly isInFilter: boolean;
  /** Whether only the number of the source's items is read. */
  readonly isCounted?: boolean | undefined;
}

/**
 * A part of a variable that a correction changes. The correction either edits it directly, or changes a value from which a
 * mapping computes it.
 */
export interface Part {
  readonly path: readonly PathStep[];
  /** The position of an item that is removed, if the part is a list. */
  readonly removedItem?: number | undefined;
  /** Whether the request overwrites a masked value, which its sender cannot see. */
  readonly overwritesMask?: boolean;
}

export const WHOLE: Part = { path: [] };

export const linksOfTarget = memoize((target: MappedTarget): readonly Link[] => {
  const links = new Map<string, Link>();
  const add = (link: Link) => links.set(JSON.stringify(link), link);
  for (const leaf of leavesOf([target])) {
    const at = leaf.path.slice(1);
    for (const read of leaf.reads) {
      const [name = '', ...fields] = [...(read.target?.path ?? []), ...read.rest];
      if (read.target === undefined || name !== target.name) {
        const { isInFilter, isCounted } = read;
        add({ at, source: [name, ...fields], passes: leaf.passes === read, isInFilter, isCounted });
        continue;
      }
      // The expression reads an earlier entry of the same context, so it depends on the same source variables as that entry.
      for (const earlier of [...links.values()])
        if (overlap(earlier.at, fields)) add({ ...earlier, at, passes: false });
    }
  }
  return [...links.values()];
});

export const linksOfExpression = memoize((expression: Expression): readonly Link[] =>
  expression.kind === 'static' ? [] : linksOfSource(expression.text),
);

/** @param source the text of a FEEL expression, without the leading `=` */
export function linksOfSource(source: string): readonly Link[] {
  return mappedTargetsOf({ targets: [{ name: '', source }] }).flatMap(linksOfTarget);
}

export function overlap(one: readonly PathStep[], other: readonly PathStep[]): boolean {
  return isWithin(one, other) || isWithin(other, one);
}

/**
 * Given a changed part of a source variable, returns the part of the mapped variable that is computed from it. Returns undefined
 * if this link does not read that part.
 */
export function partThrough({ at, source, passes, isCounted }: Link, part: Part): Part | undefined {
  const { path } = part;
  // In FEEL, `list.field` is the list of every item's `field`. So if `list[2].field` changes, item 2 of that result changes. The
  // list indexes in the changed path are collected here to find that item.
  const positions: PathStep[] = [];
  let next = 0;
  for (const field of source.slice(1)) {
    for (let step = path[next]; typeof step === 'number' && step !== field; step = path[(next += 1)])
      positions.push(step);
    if (next === path.length) break;
    if (path[next] !== field) return undefined;
    next += 1;
  }
  if (passes) return { ...part, path: [...at, ...positions, ...path.slice(next)] };
  return isCounted === true && typeof path[next] === 'number'
    ? undefined
    : { ...part, path: at, removedItem: undefined };
}

/**
 * Given a path in a mapped variable, returns the path of the source variable from which that value is computed. Returns undefined
 * if this link does not write the given path.
 */
export function sourceThrough(link: Link, path: readonly PathStep[]): VariablePath | undefined {
  if (!overlap(link.at, path)) return undefined;
  return link.passes ? [...link.source, ...path.slice(link.at.length)] : link.source;
}
