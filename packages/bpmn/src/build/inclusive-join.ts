/** Makes an inclusive gateway with several incoming flows a join (spec 30 §2.1). */
import { featureOf8_9, type Semantics } from '../document/semantics.js';
import type {
  FlowNode,
  InclusiveGateway,
  InclusiveJoin,
  ProcessElement,
  SequenceFlow,
} from '../model/elements.js';
import { reachableFlows } from '../model/reachable-flows.js';

const INCLUSIVE_JOINS = featureOf8_9('joining inclusive gateways');

/**
 * Returns the join of an inclusive gateway, or undefined if the gateway only forks. Zeebe 8.3 overlooked a second incoming flow
 * in files without `<incoming>`, and let every token through. Definitions with the semantics of 8.3 keep that behaviour.
 */
export function inclusiveJoinOf(
  gateway: InclusiveGateway,
  elements: readonly ProcessElement[],
  semantics: Semantics,
): InclusiveJoin | undefined {
  if (gateway.incoming.length < 2 || !semantics.enables(INCLUSIVE_JOINS)) return undefined;
  // The reachable flows are computed on first use, because models are read at every server start, and most of their joins may
  // never be reached.
  let reachable: ReadonlyMap<FlowNode, readonly SequenceFlow[]> | undefined;
  return {
    flowsReachableFrom(node) {
      reachable ??= reachableFlows(gateway, elements);
      return reachable.get(node) ?? [];
    },
  };
}
