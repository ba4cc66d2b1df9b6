/** Proves that a sequence flow is never taken. That succeeds only for conditions that compare variables with constants. */
import type { SequenceFlow } from '../../model/elements.js';
import type { Budget } from '../budget.js';
import { areDisjoint } from './bounds.js';
import { CaseSearch } from './case-search.js';
import { branchesOf, type Branch, type Condition } from './condition.js';

/**
 * The conditions that decide whether a gateway takes one sequence flow. The flow is taken if its own condition is true and the
 * conditions of the `rivals`, the flows that take precedence over it, are false.
 */
interface Contest {
  readonly own: Condition | undefined;
  readonly rivals: readonly Branch[];
}

export function isNeverTaken(flow: SequenceFlow, budget: Budget): boolean {
  const { source, isDefault } = flow;
  if (source.elementType !== 'EXCLUSIVE_GATEWAY' && source.elementType !== 'INCLUSIVE_GATEWAY') return false;
  if (isDefault ? source.outgoing.length === 1 : flow.condition === undefined) return false;
  const { own, rivals } = contestOf(flow, budget);
  const others = rivals.map(({ condition }) => condition);
  const met = own ? [own] : [];
  const taken = new CaseSearch([...met, ...others], budget).find(met, (resultOf) =>
    others.every((each) => resultOf(each) === false),
  );
  return taken === 'none';
}

/** Returns a flow that the gateway takes instead of `flow`, even though the condition of `flow` is true. */
export function overridingFlowOf(flow: SequenceFlow, budget: Budget): SequenceFlow | undefined {
  const { own, rivals } = contestOf(flow, budget);
  if (own === undefined) return undefined;
  return rivals.find(({ condition }) => {
    const both = [own, condition];
    return typeof new CaseSearch(both, budget).find(both) !== 'string';
  })?.flow;
}

/**
 * Collects the conditions that decide whether a flow is taken. Conditions that cannot be analysed exactly, or that cannot affect
 * this flow, are left out. That may hide a dead flow, but never reports a live flow as dead.
 */
function contestOf(flow: SequenceFlow, budget: Budget): Contest {
  const { source, isDefault } = flow;
  if (!budget.spend(source.outgoing.length / 8)) return { own: undefined, rivals: [] };
  const branches = branchesOf(source);
  const position = branches.findIndex((branch) => branch.flow === flow);
  const condition = branches[position]?.condition;
  const own = condition?.comparisons.isExact === true ? condition : undefined;
  const earlier = source.elementType === 'EXCLUSIVE_GATEWAY' ? branches.slice(0, Math.max(0, position)) : [];
  const rivals = (isDefault ? branches : earlier).filter(
    (rival) => rival.condition.comparisons.isExact && !(own && areDisjoint(own, rival.condition, budget)),
  );
  return { own, rivals };
}
