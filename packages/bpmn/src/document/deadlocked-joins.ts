/**
 * Finds the joins of one scope that can never fire. The analysis assumes that every condition is true and every event occurs, so
 * a join that cannot fire even then is certainly deadlocked. Both the server's list of problems and the check of a migration use
 * it.
 * Invariant: adding an active element never adds a deadlock.
 */

/** A node in the graph of one scope. Sequence flows are nodes too. */
export interface GraphNode {
  readonly id: string;
  /** The node's successors. They include the boundary events of an activity, and the catch event of a link. */
  readonly next: GraphNode[];
  readonly previous: GraphNode[];
  readonly gateway: 'parallelGateway' | 'inclusiveGateway' | undefined;
  /** Whether a token here may end its flow scope, and with it the tokens that wait at joins. */
  readonly mayEndScope: boolean;
  /** Whether a token here waits for a message, a signal or a condition, which may never come. */
  readonly awaitsOutsideEvent: boolean;
}

export interface DeadlockedJoin {
  readonly join: GraphNode;
  readonly unreachableFlows: readonly GraphNode[];
  readonly upstreamDeadlocks: number;
}

/**
 * Returns the joins at which tokens wait but which can never fire.
 * @param arrived the flows on which tokens wait at joins
 */
export function deadlockedJoins(
  arrived: readonly GraphNode[],
  active: readonly GraphNode[],
): readonly DeadlockedJoin[] {
  const waiting = new Set(arrived.flatMap(({ next }) => next));
  const reached = new Set([...arrived, ...active.filter((node) => !isOptionalWait(node, waiting))]);
  for (const node of spreadTokens(reached, waiting)) if (waiting.size === 0 || node.mayEndScope) return [];
  const joins = [...waiting].map((join) => ({ join, downstream: downstreamOf(join) }));
  // A join is not reported if there is an active token downstream of it. A modification may have put that token there on purpose,
  // to bypass the join so that the scope can complete (spec 10 §2.5).
  return joins
    .filter(({ downstream }) => !active.some((node) => downstream.has(node)))
    .map(({ join }) => ({
      join,
      unreachableFlows: join.previous.filter((flow) => !reached.has(flow)),
      upstreamDeadlocks: joins.filter((other) => other.join !== join && other.downstream.has(join)).length,
    }));
}

/**
 * Simulates the spread of tokens: adds each reachable node to `reached`, and yields it at least once. A caller may stop early.
 * @param reached initially, the nodes that have tokens
 * @param waiting the joins at which tokens wait; joins that can fire are removed
 * @param closed nodes that no token enters
 */
export function* spreadTokens(
  reached: Set<GraphNode>,
  waiting: Set<GraphNode>,
  closed?: ReadonlySet<GraphNode>,
): Generator<GraphNode> {
  // When one join fires, an inclusive join that was checked earlier may become able to fire too. So the search repeats until it
  // reaches no new node.
  for (let size = 0; size < reached.size;) {
    size = reached.size;
    for (const node of reached) {
      waiting.delete(node);
      yield node;
      for (const next of node.next)
        if (!reached.has(next) && closed?.has(next) !== true && canFire(next, reached, waiting))
          reached.add(next);
    }
  }
}

/**
 * Whether a node waits for an external event on a side branch. A side branch starts at a parallel fork and leads to none of the
 * given joins. It could resolve a deadlock by ending the whole scope. But the event may never occur, so the search for deadlocks
 * ignores the branch.
 */
function isOptionalWait(node: GraphNode, joins: ReadonlySet<GraphNode>): boolean {
  const isForked = node.previous.every((flow) => flow.previous[0]?.gateway === 'parallelGateway');
  return node.awaitsOutsideEvent && isForked && ![...downstreamOf(node)].some((each) => joins.has(each));
}

/**
 * Whether a token can pass a node. An inclusive join is blocked forever only if it waits for a token that is stuck at another
 * join (spec 30 §2.1).
 */
function canFire(node: GraphNode, reached: ReadonlySet<GraphNode>, waiting: ReadonlySet<GraphNode>): boolean {
  if (node.gateway === undefined || node.previous.every((flow) => reached.has(flow))) return true;
  if (node.gateway === 'parallelGateway') return false;
  return [...waiting].every((other) => {
    if (other === node) return true;
    const downstream = downstreamOf(other, node);
    const flows = node.previous.filter((flow) => downstream.has(flow));
    return flows.length === 0 || flows.some((flow) => reached.has(flow));
  });
}

/**
 * Returns `start` and all nodes that can be reached from it.
 * @param end a node at which the search stops
 */
function downstreamOf(start: GraphNode, end?: GraphNode): ReadonlySet<GraphNode> {
  const nodes = new Set([start]);
  for (const node of nodes) if (node !== end) for (const next of node.next) nodes.add(next);
  return nodes;
}
