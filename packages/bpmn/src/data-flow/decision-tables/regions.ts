/**
 * Represents the input values that a decision table rule matches, and finds overlapping rules with an R-tree instead of comparing
 * all pairs.
 */
import type { Budget } from '../budget.js';
import { differenceOf, intersectionOf, type Interval, type Intervals } from './intervals.js';

/**
 * The input values that a decision table rule matches. For each input column, it has the intervals of values that the rule's cell
 * accepts.
 */
export type Region = readonly Intervals[];

export interface RuleRegion {
  readonly number: number;
  readonly region: Region;
  /** The rule's input cells that depend on variables. They cannot be expressed as value ranges, so `region` ignores them. */
  readonly conditions: ReadonlySet<string>;
}

interface TreeNode {
  readonly bounds: readonly Interval[];
  readonly lowestNumber: number;
  readonly rule?: RuleRegion;
  readonly children: readonly TreeNode[];
}

export class RuleIndex {
  readonly #root: TreeNode;

  constructor(
    rules: readonly RuleRegion[],
    private readonly budget: Budget,
  ) {
    const leaves = rules.map((rule) => ({
      bounds: boundsOf(rule),
      lowestNumber: rule.number,
      rule,
      children: [],
    }));
    this.#root = treeOf(leaves.sort(byBounds));
  }

  /** Yields the earlier rules whose regions intersect the region of this rule. */
  *overlapping(rule: RuleRegion): Generator<RuleRegion> {
    const own = boundsOf(rule);
    const meets = (bound: Interval, axis: number): boolean =>
      bound[0] < (own[axis]?.[1] ?? 0) && (own[axis]?.[0] ?? 0) < bound[1];
    const waiting = [this.#root];
    for (let node = waiting.pop(); node && this.budget.spend((1 + own.length) / 32); node = waiting.pop()) {
      if (node.lowestNumber >= rule.number || !node.bounds.every(meets)) continue;
      waiting.push(...node.children);
      if (node.rule && commonRegion(rule.region, node.rule.region, this.budget)) yield node.rule;
    }
  }
}

function boundsOf({ region }: RuleRegion): readonly Interval[] {
  return region.map((classes) => [classes[0]?.[0] ?? 0, classes.at(-1)?.[1] ?? 0]);
}

function byBounds(one: TreeNode, other: TreeNode): number {
  for (const [axis, [start, end]] of one.bounds.entries()) {
    const [otherStart = 0, otherEnd = 0] = other.bounds[axis] ?? [];
    if (start !== otherStart || end !== otherEnd) return start - otherStart || end - otherEnd;
  }
  return 0;
}

function treeOf(leaves: readonly TreeNode[]): TreeNode {
  if (leaves.length < 2) return leaves[0] ?? { bounds: [], lowestNumber: Infinity, children: [] };
  const [left, right] = [
    treeOf(leaves.slice(0, leaves.length >> 1)),
    treeOf(leaves.slice(leaves.length >> 1)),
  ];
  return {
    bounds: left.bounds.map(([start, end], axis) => [
      Math.min(start, right.bounds[axis]?.[0] ?? start),
      Math.max(end, right.bounds[axis]?.[1] ?? end),
    ]),
    lowestNumber: Math.min(left.lowestNumber, right.lowestNumber),
    // Order the children so that the search for covering rules visits later rules first. This is faster for tables such as `<
    // 10`, `< 20`, `< 30`, where each rule overlaps most with the rule just before it.
    children: left.lowestNumber < right.lowestNumber ? [left, right] : [right, left],
  };
}

/** Returns the intersection of two regions, or undefined if they are disjoint. */
export function commonRegion(one: Region, other: Region, budget: Budget): Region | undefined {
  const common: Intervals[] = [];
  for (const [axis, classes] of one.entries()) {
    const others = other[axis] ?? [];
    budget.spend((classes.length + others.length) / 16);
    const both = intersectionOf(classes, others);
    if (both.length === 0) return undefined;
    common.push(both);
  }
  return common;
}

/**
 * Returns rules that together cover a region, or undefined if a part stays uncovered or the budget is exhausted.
 * @param ruleIn finds a rule that overlaps a part of the region
 */
export function coverOf(
  region: Region,
  ruleIn: (part: Region) => RuleRegion | undefined,
  budget: Budget,
): ReadonlySet<RuleRegion> | undefined {
  const used = new Set<RuleRegion>();
  const waiting = [region];
  for (let part = waiting.pop(); part !== undefined; part = waiting.pop()) {
    const rule = ruleIn(part);
    const common = rule && commonRegion(part, rule.region, budget);
    if (rule === undefined || common === undefined || !budget.spend(part.length ** 2)) return undefined;
    used.add(rule);
    for (const [axis, classes] of [...part.entries()].reverse())
      for (const rest of differenceOf(classes, common[axis] ?? []).toReversed())
        waiting.push([...common.slice(0, axis), [rest], ...part.slice(axis + 1)]);
  }
  return used;
}
