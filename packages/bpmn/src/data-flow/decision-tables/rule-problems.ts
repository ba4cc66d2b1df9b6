/** Finds decision table rules that never match, never win or break the hit policy, and boundary values that no rule includes. */
import { compile, same, textOf, type FeelValue } from '@grevy/feel';
import { DATA_FLOW_LIMITS } from '../../limits.js';
import type { Budget } from '../budget.js';
import { childrenOf } from '../decision-variables.js';
import { Axis } from './axis.js';
import { EVERYTHING, intersectionOf, unionOf, type Intervals } from './intervals.js';
import { commonRegion, coverOf, RuleIndex, type Region, type RuleRegion } from './regions.js';
import { constantOf, type Column, type Table, type TableProblem } from './table.js';

const SINGLE_HIT_POLICIES = ['UNIQUE', 'ANY', 'FIRST', 'PRIORITY'];
const PATH = /^[\p{L}\p{N}_.]+$/u;

export class RuleProblems {
  readonly #axes: readonly Axis[];
  /** For each distinct input of the decision table (axis), the ranges of values that the column's `inputValues` allow. */
  readonly #allowed: readonly Intervals[];
  readonly #dependent: ReadonlySet<Axis>;

  constructor(
    private readonly table: Table,
    private readonly budget: Budget,
    getsIntegers: (input: Column) => boolean,
  ) {
    this.#axes = [...Map.groupBy(table.inputs, ({ name }) => name)].map(
      ([name, columns]) => new Axis(name, columns, columns.some(getsIntegers)),
    );
    this.#allowed = this.#axes.map((axis) => {
      const allowed = axis.columns[0]?.allowed;
      return (allowed && axis.matchedBy(allowed)) ?? EVERYTHING;
    });
    this.#dependent = dependentAxes(this.#axes);
  }

  *find(): Generator<TableProblem> {
    const rules = [...this.table.rules].map(([number, xml]) => ({ xml, ...this.#regionOf(number) }));
    const index = new RuleIndex(rules, this.budget);
    for (const rule of rules) {
      const message = this.#neverMatches(rule) ?? this.#conflict(rule, index) ?? this.#neverWins(rule, index);
      if (message !== undefined) yield [rule.xml, message, 'proven'];
    }
    yield* this.#excludedBounds(rules);
  }

  #regionOf(number: number): RuleRegion {
    const conditions = new Set<string>();
    const region = this.#axes.map((axis, position) => {
      let classes = EVERYTHING;
      for (const cell of axis.columns.flatMap(({ cells }) => cells.get(number) ?? [])) {
        const matched = axis.matchedBy(cell);
        if (matched === undefined) conditions.add(`${position} ${cell.text}`);
        else if (matched !== EVERYTHING) classes = intersectionOf(classes, matched);
      }
      return classes;
    });
    return { number, region, conditions };
  }

  #neverMatches({ number, region }: RuleRegion): string | undefined {
    const axis = this.#axes.find((each, position) => each.exampleOf(region[position] ?? []) === undefined);
    if (axis === undefined) return undefined;
    const texts = axis.columns.map(({ cells }) => `'${cells.get(number)?.text}'`);
    return `Rule ${number} can never match: no value of '${axis.name}' satisfies ${texts.join(' and ')}.`;
  }

  #conflict(rule: RuleRegion, index: RuleIndex): string | undefined {
    const { hitPolicy, outputs } = this.table;
    if (hitPolicy !== 'UNIQUE' && hitPolicy !== 'ANY') return undefined;
    for (const other of index.overlapping(rule)) {
      const differs = (column: Column): boolean => {
        const [one, another] = [outputOf(column, rule), outputOf(column, other)];
        return one !== undefined && another !== undefined && !same(one, another);
      };
      const example =
        hitPolicy === 'UNIQUE' || outputs.some(differs) ? this.#commonInput(rule, other) : undefined;
      if (example === undefined) continue;
      const demand = hitPolicy === 'UNIQUE' ? 'allows only one match' : 'needs equal outputs';
      return `Rules ${other.number} and ${rule.number} overlap: both match ${example}. The hit policy ${hitPolicy} ${demand}, so the decision then fails.`;
    }
    return undefined;
  }

  /** Describes an input that matches both rules. Returns undefined if there is no evidence that such an input exists. */
  #commonInput(one: RuleRegion, other: RuleRegion): string | undefined {
    const isTested = (position: number): boolean =>
      one.region[position] !== EVERYTHING || other.region[position] !== EVERYTHING;
    const isIndependent =
      hasConditionsOf(one, other) &&
      hasConditionsOf(other, one) &&
      this.#axes.filter((axis, position) => this.#dependent.has(axis) && isTested(position)).length < 2;
    if (!isIndependent && !this.#isWithin(one, other) && !this.#isWithin(other, one)) return undefined;
    const common = commonRegion(one.region, other.region, this.budget);
    const allowed = common && commonRegion(common, this.#allowed, this.budget);
    const parts: string[] = [];
    for (const [position, axis] of this.#axes.entries()) {
      if (!isTested(position)) continue;
      const example = axis.exampleOf(allowed?.[position] ?? []);
      if (example === undefined) return undefined;
      parts.push(`'${axis.name}' is ${example}`);
    }
    if (one.conditions.size + other.conditions.size > 0) parts.push('their expressions are satisfied');
    return parts.length === 0 ? 'every input' : `when ${parts.join(' and ')}`;
  }

  #neverWins(rule: RuleRegion, index: RuleIndex): string | undefined {
    if (this.table.hitPolicy !== 'FIRST') return undefined;
    const earlierIn = (region: Region): RuleRegion | undefined => {
      for (const other of index.overlapping({ ...rule, region }))
        if (hasConditionsOf(rule, other)) return other;
      return undefined;
    };
    const cover = coverOf(rule.region, earlierIn, this.budget);
    if (cover === undefined) return undefined;
    const numbers = [...cover].map(({ number }) => number).sort((a, b) => a - b);
    const named = numbers.slice(0, DATA_FLOW_LIMITS.maxNamedRules).join(', ');
    const others = numbers.length > DATA_FLOW_LIMITS.maxNamedRules ? ' and others' : '';
    const winners =
      numbers.length === 1 ? `rule ${named} already matches` : `rules ${named}${others} already match`;
    return `Rule ${rule.number} can never apply: the hit policy is FIRST, and ${winners} all of its inputs.`;
  }

  #isWithin(rule: RuleRegion, other: RuleRegion): boolean {
    return hasConditionsOf(rule, other) && coverOf(rule.region, () => other, this.budget) !== undefined;
  }

  /** Finds bounds that no rule includes, such as 100 between `< 100` and `> 100`. Other gaps in a table may be intended. */
  *#excludedBounds(rules: readonly RuleRegion[]): Generator<TableProblem> {
    const { xml, hitPolicy, outputs, malformedRules } = this.table;
    const hasDefault = outputs.some((output) => childrenOf(output.xml, 'defaultOutputEntry').length > 0);
    if (hasDefault || malformedRules.length > 0 || !SINGLE_HIT_POLICIES.includes(hitPolicy)) return;
    for (const [position, axis] of this.#axes.entries()) {
      if (axis.columns.some(({ cells }) => [...cells.values()].some(({ isNegated }) => isNegated))) continue;
      const matched = unionOf(rules.flatMap(({ region }) => region[position] ?? []));
      for (const [index, [, end]] of matched.entries()) {
        const bound = matched[index + 1]?.[0] === end + 1 ? axis.constantAt(end) : undefined;
        if (
          bound === undefined ||
          intersectionOf([[end, end + 1]], this.#allowed[position] ?? []).length === 0
        )
          continue;
        yield [
          axis.columns[0]?.xml ?? xml,
          `No rule matches when '${axis.name}' is exactly ${textOf(bound)}, so the result is then null. The rules on both sides exclude this bound.`,
        ];
      }
    }
  }
}

function hasConditionsOf(rule: RuleRegion, other: RuleRegion): boolean {
  return [...other.conditions].every((condition) => rule.conditions.has(condition));
}

function outputOf({ cells }: Column, { number }: RuleRegion): FeelValue | undefined {
  return cells.get(number)?.nodes.map(constantOf)[0];
}

/**
 * Returns the inputs (axes) of a decision table that depend on each other. For example, `age` and `age >= 18` cannot have every
 * combination of values.
 */
function dependentAxes(axes: readonly Axis[]): ReadonlySet<Axis> {
  const reads = axes.flatMap((axis) => {
    const compiled = compile(axis.name);
    return compiled.ok ? compiled.expression.freeNames.map((name) => ({ name, axis })) : [];
  });
  return new Set(
    [...Map.groupBy(reads, ({ name }) => name).values()]
      .filter((readers) => readers.length > 1 && readers.some(({ axis }) => !PATH.test(axis.name)))
      .flatMap((readers) => readers.map(({ axis }) => axis)),
  );
}
