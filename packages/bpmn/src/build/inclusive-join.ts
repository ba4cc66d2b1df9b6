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
 * Undefined for a gateway that only forks. Zeebe 8.3 overlooked a second incoming flow in files without `<incoming>`, and
 * let every token through; a definition of that level still does.
 */
export function inclusiveJoinOf(
  gateway: InclusiveGateway,
  elements: readonly ProcessElement[],
  semantics: Semantics,
): InclusiveJoin | undefined {
  if (gateway.incoming.length < 2 || !semantics.enables(INCLUSIVE_JOINS)) return undefined;
  // Searched on first use: a model with many joins is read at every start, and most of them may never be reached.
  let reachable: ReadonlyMap<FlowNode, readonly SequenceFlow[]> | undefined;
  return {
    flowsReachableFrom(node) {
      reachable ??= reachableFlows(gateway, elements);
      return reachable.get(node) ?? [];
    },
  };
}
