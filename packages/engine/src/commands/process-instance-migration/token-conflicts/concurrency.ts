/**
 * Finds the pairs of nodes that can have tokens at the same time. A fork makes its flows concurrent, and a pair stays concurrent
 * when one of its tokens moves on (Kovalyov and Esparza, 1996). That is exact for a model in which every fork has its join.
 */
import { memoized } from '@grevy/forms';
import { closure, forkedFlowsOf, type Spend, type TokenNode } from './token-node.js';

/**
 * Finds for each node the other nodes that can have a token at the same time, and adds them to its `concurrent` set. It stops
 * early if the work budget is spent.
 * @param sideEvents the non-interrupting boundary events
 */
export function addConcurrency(
  nodes: readonly TokenNode[],
  sideEvents: ReadonlySet<TokenNode>,
  spend: Spend,
): void {
  const pairs: (readonly [TokenNode, TokenNode])[] = [];
  const add = (one: TokenNode, other: TokenNode): void => {
    if (one.concurrent.has(other) || !spend(2)) return;
    one.concurrent.add(other);
    other.concurrent.add(one);
    pairs.push([one, other]);
    if (one !== other) pairs.push([other, one]);
  };
  for (const event of sideEvents) for (const activity of event.previous) add(event, activity);
  for (const flows of nodes.map(forkedFlowsOf))
    for (const one of flows) for (const other of spend(0) ? flows : []) if (one !== other) add(one, other);

  const pathsOf = (edges: 'later' | 'earlier') =>
    memoized((node: TokenNode) => {
      const paths = closure([node], edges);
      spend(paths.size);
      return paths;
    });
  const [sidePathOf, upstreamOf] = [pathsOf('later'), pathsOf('earlier')];
  const concurrentFlowsOf = memoized<TokenNode, Map<TokenNode, number>>(() => new Map());
  /**
   * Whether a token can be at `node` while another token is at `other`. A joining gateway must wait for its incoming flows, so
   * this counts the calls: there is one for each incoming flow that is concurrent with `other`.
   */
  const entersBeside = (node: TokenNode, other: TokenNode): boolean => {
    if (sideEvents.has(node)) return !sidePathOf(node).has(other);
    if (node.gateway === undefined) return true;
    const flows = (concurrentFlowsOf(node).get(other) ?? 0) + 1;
    concurrentFlowsOf(node).set(other, flows);
    return (
      flows === node.previous.length || (node.gateway === 'inclusiveGateway' && !upstreamOf(node).has(other))
    );
  };
  for (const [moving, other] of pairs)
    for (const next of spend(0) ? moving.next : []) if (entersBeside(next, other)) add(next, other);
}
