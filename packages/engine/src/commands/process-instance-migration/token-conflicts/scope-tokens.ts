/**
 * Groups the tokens of a migrated instance by scope instance, and locates them in the graphs of the source and the target
 * process.
 */
import type { Key } from '@grevy/protocol';
import type { ExecutableElement } from '../../../elements/element.js';
import type { ElementPlan } from '../element-plan.js';
import { isOpenScope } from '../migration.js';
import type { TokenGraph } from './token-graph.js';
import type { TokenNode } from './token-node.js';

/** The tokens of one scope instance, in either the source or the target process of a migration. */
export interface Marking {
  readonly graph: TokenGraph;
  readonly scope: ExecutableElement;
  /** The stage of the scope instance. `ending` means completing, terminating or interrupted. */
  readonly stage: 'starting' | 'open' | 'ending';
  /** The active elements, and the flows on which tokens wait at joins. A node with several tokens is listed twice. */
  readonly tokens: readonly TokenNode[];
}

export interface ScopeTokens {
  readonly source: Marking;
  readonly target: Marking;
  /** Maps the target id of each token's node to its source id. A token that a move brings into the scope's flow has none. */
  readonly sourceIds: ReadonlyMap<string, string>;
}

export const SCOPES_WITH_FLOWS: readonly ExecutableElement['elementType'][] = [
  'PROCESS',
  'SUB_PROCESS',
  'EVENT_SUB_PROCESS',
  'AD_HOC_SUB_PROCESS_INNER_INSTANCE',
];

/**
 * Returns the tokens of each scope instance. Scope instances with the same tokens are listed only once, because a multi-instance
 * activity may have thousands of them.
 */
export function scopeTokensOf(
  elements: readonly ElementPlan[],
  source: TokenGraph,
  target: TokenGraph,
): readonly ScopeTokens[] {
  const children = new Map<Key, ElementPlan[]>();
  for (const plan of elements) {
    children.set(plan.instance.key, []);
    children.get(plan.instance.value.flowScopeKey)?.push(plan);
  }
  const scopes = new Map<string, ScopeTokens>();
  for (const plan of elements) {
    if (!SCOPES_WITH_FLOWS.includes(plan.target.elementType)) continue;
    const { instance } = plan;
    const stage = isOpenScope(instance)
      ? 'open'
      : instance.state === 'ELEMENT_ACTIVATING'
        ? 'starting'
        : 'ending';
    const ids = stage === 'open' ? tokenIdsOf(plan, children.get(instance.key) ?? []) : [];
    const marking = (graph: TokenGraph, side: 'source' | 'target'): Marking => ({
      graph,
      scope: plan[side],
      stage,
      tokens: ids.flatMap((each) => graph.get(each[side]) ?? []),
    });
    scopes.set(JSON.stringify([plan.source.id, stage, ids]), {
      source: marking(source, 'source'),
      target: marking(target, 'target'),
      sourceIds: new Map(ids.map((each) => [each.target, each.source])),
    });
  }
  return [...scopes.values()];
}

function tokenIdsOf(
  { instance, tokens }: ElementPlan,
  children: readonly ElementPlan[],
): readonly { source: string; target: string }[] {
  const waiting = instance.takenSequenceFlows.flatMap(({ sequenceFlowId, count }, index) => {
    const ids = { source: sequenceFlowId, target: tokens[index]?.sequenceFlowId ?? '' };
    return count > 1 ? [ids, ids] : [ids];
  });
  return [...children.map(({ source, target }) => ({ source: source.id, target: target.id })), ...waiting]
    .sort((one, other) => Number(one.source > other.source) - Number(one.source < other.source))
    .filter(({ source }, index, all) => all[index - 2]?.source !== source);
}

/** Whether the node lies on its scope's sequence flows. Event sub-processes and compensation handlers do not. */
export function isInFlow({ next, previous }: TokenNode): boolean {
  return next.length + previous.length > 0;
}

export function waitsAtJoin({ element }: TokenNode): boolean {
  return element.elementType === 'SEQUENCE_FLOW';
}
