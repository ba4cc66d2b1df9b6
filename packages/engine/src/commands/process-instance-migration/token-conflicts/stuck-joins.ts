/** Finds the parallel joins that a token of a scope can reach, but that could then never fire. */
import { deadlockedJoins, type GraphNode, spreadTokens } from '@grevy/bpmn/document';
import { type Marking, type ScopeTokens, waitsAtJoin } from './scope-tokens.js';
import { closure, forkedFlowsOf, type TokenNode } from './token-node.js';

/**
 * Returns the sequence flows into joins on which no token could arrive after the migration. If a join was already stuck before
 * the migration, its flows are included only if it is certainly deadlocked. A model may leave tokens at a join on purpose, for
 * example because a terminate end event removes them later.
 * @param targetIdOf maps an element id of the source process to its id in the target process
 */
export function starvedFlows(
  { source, target }: ScopeTokens,
  targetIdOf: (id: string) => string | undefined,
): readonly TokenNode[] {
  const stuckBefore = new Set(stuckJoins(source).map(({ join }) => targetIdOf(join.id)));
  const active = target.tokens.filter((token) => !waitsAtJoin(token));
  const stuck = stuckJoins(target).filter(
    ({ join, reachedFlows }) =>
      !stuckBefore.has(join.id) ||
      deadlockedJoins([...target.tokens.filter(waitsAtJoin), ...reachedFlows], active).some(
        (each) => each.join === join,
      ),
  );
  // A flow downstream of another stuck join is not reported, because it would get its token once that join fires.
  const behind = closure(
    stuck.map(({ join }) => join),
    'later',
  );
  return [...new Set(stuck.flatMap(({ emptyFlows }) => emptyFlows.filter((flow) => !behind.has(flow))))];
}

interface StuckJoin {
  readonly join: TokenNode;
  readonly reachedFlows: readonly TokenNode[];
  readonly emptyFlows: readonly TokenNode[];
}

function stuckJoins({ tokens }: Marking): readonly StuckJoin[] {
  // Check the branch of each non-interrupting event as if the event occurred only once. A second occurrence could supply a join's
  // missing token, but may never happen, so that join still counts as stuck.
  const ofOneTrigger = [...new Set(tokens)]
    .filter(({ isRepeatable }) => isRepeatable)
    .flatMap((token) => {
      const closed = new Set([...closure(token.earlier, 'earlier')].filter((node) => node.isRepeatable));
      const others = tokens.filter((each) => !closed.has(each));
      return stuckAmong(closure([token], 'later'), others, closed);
    });
  return [
    ...stuckAmong(closure(tokens, 'next'), tokens, new Set(tokens.flatMap(openForksOf))),
    ...ofOneTrigger,
  ];
}

/**
 * Returns the forks that the token has passed and whose branches have not been joined yet. A loop may lead back to such a fork.
 * The tokens that the fork then creates belong to the loop's next iteration, so they cannot satisfy a join in the current
 * iteration.
 */
function openForksOf(token: TokenNode): readonly TokenNode[] {
  return [...closure(token.earlier, 'earlier')].filter((node) => {
    const flows = forkedFlowsOf(node);
    return flows.length > 1 && flows.some((flow) => token.concurrent.has(flow));
  });
}

function stuckAmong(
  nodes: ReadonlySet<TokenNode>,
  tokens: readonly TokenNode[],
  closed: ReadonlySet<TokenNode>,
): readonly StuckJoin[] {
  const reached = new Set<GraphNode>(tokens);
  const waiting = new Set<GraphNode>(tokens.filter(waitsAtJoin).flatMap(({ next }) => next));
  for (const _ of spreadTokens(reached, waiting, closed));
  return [...nodes].flatMap((join) => {
    if (join.gateway !== 'parallelGateway' || reached.has(join)) return [];
    const reachedFlows = join.previous.filter((flow) => reached.has(flow));
    const emptyFlows = join.previous.filter((flow) => !reached.has(flow));
    return reachedFlows.length === 0 ? [] : { join, reachedFlows, emptyFlows };
  });
}
