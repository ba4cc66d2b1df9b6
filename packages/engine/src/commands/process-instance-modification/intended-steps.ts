/** Decides which consequences of a move the operator has asked for, so that they are no conflicts (spec 30 §9.2). */
import { flowScopesOf } from '../../behaviours/tokens/activatable-elements.js';
import type { Conflict } from '../process-instance-migration/token-conflicts/scope-conflicts.js';
import type { TokenGraph } from '../process-instance-migration/token-conflicts/token-graph.js';
import {
  closure,
  isSideEvent,
  type TokenNode,
} from '../process-instance-migration/token-conflicts/token-node.js';

/** The elements that a modification terminates, and those that it activates. */
export interface MoveEnds {
  readonly sourceIds: ReadonlySet<string>;
  readonly targetIds: ReadonlySet<string>;
}

export function intendedBy(
  graph: TokenGraph,
  { sourceIds, targetIds }: MoveEnds,
): (conflict: Conflict['value']) => boolean {
  const nodesOf = (ids: ReadonlySet<string>) => [...ids].flatMap((id) => graph.get(id) ?? []);
  const [sources, targets] = [nodesOf(sourceIds), nodesOf(targetIds)];
  const between = (first: readonly TokenNode[], last: readonly TokenNode[]) =>
    stepsFrom(graph, first, 'later').intersection(stepsFrom(graph, last, 'earlier'));
  const [goneBackOver, jumpedOver] = [between(targets, sources), between(sources, targets)];
  const aside = idsAside(graph, [...sources, ...targets]);
  return ({ kind, elementId, otherElementId = '' }) =>
    (kind === 'REPEATED_STEP' && goneBackOver.has(elementId)) ||
    (kind === 'SKIPPED_STEP' && jumpedOver.has(elementId)) ||
    (kind !== 'STUCK_JOIN' && (aside.has(elementId) || aside.has(otherElementId)));
}

/** Returns the steps at the nodes, and those after or before them, also outside of their scopes. */
function stepsFrom(
  graph: TokenGraph,
  nodes: readonly TokenNode[],
  edges: 'later' | 'earlier',
): ReadonlySet<string> {
  const outside = scopesAround(graph, nodes).flatMap((scope) => scope[edges]);
  return new Set([...closure([...nodes, ...outside], edges)].flatMap(({ stepIds }) => stepIds));
}

/**
 * Returns the elements that only a non-interrupting boundary event or an event sub-process leads to, unless the move begins or ends
 * on their path. Their events decide how often they run.
 */
function idsAside(graph: TokenGraph, ends: readonly TokenNode[]): ReadonlySet<string> {
  const nodes = [...graph.values()];
  const main = new Set([
    ...nodes.filter(
      ({ previous, element }) => previous.length === 0 && element.elementType !== 'EVENT_SUB_PROCESS',
    ),
    ...closure([...ends, ...scopesAround(graph, ends)], 'earlier'),
  ]);
  for (const node of main) for (const next of node.next) if (!isSideEvent(next)) main.add(next);
  return new Set(nodes.filter((node) => !main.has(node)).flatMap(({ id, stepIds }) => [id, ...stepIds]));
}

function scopesAround(graph: TokenGraph, nodes: readonly TokenNode[]): readonly TokenNode[] {
  return nodes.flatMap(({ element }) => flowScopesOf(element).flatMap(({ id }) => graph.get(id) ?? []));
}
