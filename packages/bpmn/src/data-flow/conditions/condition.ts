/** Wraps the condition of a sequence flow, so that the analysis can evaluate it with trial values for its variables. */
import type { FeelRuntime, Lookup } from '@grevy/feel';
import { readExpression, readsOf, type Node } from '@grevy/feel/syntax';
import { DATA_FLOW_LIMITS } from '../../limits.js';
import type { FlowNode, SequenceFlow } from '../../model/elements.js';
import type { CompiledExpression } from '../../model/expression.js';
import type { Budget } from '../budget.js';
import { Comparisons } from './comparisons.js';

/**
 * A condition that uses the clock or random numbers is evaluated with both `EARLY` and `LATE`. Its result counts only if the two
 * agree, so that no finding depends on the date of the check or on chance.
 */
const EARLY: FeelRuntime = { nowMs: Date.UTC(2025, 0), zone: 'UTC', random: () => 0 };
const LATE: FeelRuntime = { nowMs: Date.UTC(2100, 0), zone: 'UTC', random: () => 0.999 };
const VARYING_FUNCTIONS = ['now', 'today', 'random number', 'uuid'];
const CHARACTERS_PER_STEP = 16;

export class Condition {
  readonly text: string;
  readonly node: Node;
  readonly comparisons: Comparisons;
  /** The variables and entries that the condition reads, such as `order.total`. */
  readonly paths: ReadonlySet<string>;
  readonly #varies: boolean;

  constructor(private readonly expression: CompiledExpression) {
    const tree = readExpression(expression.text);
    this.text = expression.text.trim();
    this.node = tree.ok ? tree.node : { kind: 'input' };
    this.comparisons = new Comparisons(this.node);
    const { paths, functions } = readsOf(this.node);
    this.paths = new Set(paths.map(({ path }) => path.join('.')));
    this.#varies = functions.some((name) => VARYING_FUNCTIONS.includes(name));
  }

  /**
   * Evaluates the condition. Returns null if the gateway would raise an incident, or if the result depends on the clock or on
   * chance.
   */
  resultWith(lookup: Lookup, budget: Budget): boolean | null {
    const result = this.#evaluate(lookup, EARLY, budget);
    return this.#varies && this.#evaluate(lookup, LATE, budget) !== result ? null : result;
  }

  #evaluate(lookup: Lookup, { nowMs, zone, random }: FeelRuntime, budget: Budget): boolean | null {
    if (budget.isExhausted) return null;
    // Give the expression as many steps as the whole analysis has. An expression that runs out of steps then also ends the
    // analysis, so its failure is never mistaken for a real result.
    const left = { steps: DATA_FLOW_LIMITS.maxSteps };
    const evaluation = this.expression.compiled.evaluate(lookup, { nowMs, zone, random, budget: left });
    budget.spend(DATA_FLOW_LIMITS.maxSteps - left.steps + this.text.length / CHARACTERS_PER_STEP);
    return evaluation.ok && typeof evaluation.value === 'boolean' ? evaluation.value : null;
  }
}

export interface Branch {
  readonly flow: SequenceFlow;
  readonly condition: Condition;
}

const BRANCHES = new WeakMap<FlowNode, readonly Branch[]>();

/** The conditions that a gateway evaluates, in the engine's order: from the last flow in the file to the first (spec 10 §4.3). */
export function branchesOf(gateway: FlowNode): readonly Branch[] {
  const branches =
    BRANCHES.get(gateway) ??
    gateway.outgoing.flatMap((flow) =>
      flow.condition === undefined || flow.isDefault
        ? []
        : { flow, condition: new Condition(flow.condition) },
    );
  BRANCHES.set(gateway, branches);
  return branches;
}
