/**
 * Finds parallel joins in an ad-hoc sub-process that can never fire. Each activated element runs in an inner instance of its
 * own, so tokens that come from two of them do not meet (spec 30 §4.2).
 */
import type { XmlElement } from '@grevy/xml';
import { activatableChildrenOf } from '../document/ad-hoc-sub-process.js';
import { childOf, childrenOf, idOf, type BpmnDocument } from '../document/bpmn-document.js';
import { append } from '../grouping.js';

/** Marks a flow node that tokens can reach from more than one of the elements that the ad-hoc sub-process can activate. */
const SEVERAL = Symbol('several');

export function* joinsOfSeparateActivations(
  subProcess: XmlElement,
  document: BpmnDocument,
): Generator<{ readonly element: XmlElement; readonly text: string }> {
  const flows = childrenOf(subProcess, 'sequenceFlow').map(
    (flow) => [referenceOf(flow, 'sourceRef'), referenceOf(flow, 'targetRef')] as const,
  );
  const attachments = childrenOf(subProcess, 'boundaryEvent').map(
    (event) => [referenceOf(event, 'attachedToRef'), idOf(event) ?? ''] as const,
  );
  // A link catch event has no incoming flow, but a token usually reaches it from a link throw event. Its origin is therefore
  // marked as `SEVERAL`, which never causes a warning.
  const starts = activatableChildrenOf(subProcess, document).map((start) => {
    const id = idOf(start) ?? '';
    return [id, childOf(start, 'linkEventDefinition') === undefined ? id : SEVERAL] as const;
  });
  const origins = originsOf(starts, grouped([...flows, ...attachments]));
  const sources = grouped(flows.map(([source, target]) => [target, source]));
  for (const gateway of childrenOf(subProcess, 'parallelGateway')) {
    const incoming = (sources.get(idOf(gateway) ?? '') ?? []).map((source) => origins.get(source));
    const [first, second] = new Set(incoming.filter((origin) => typeof origin === 'string'));
    if (first === undefined || second === undefined) continue;
    const text =
      `this join waits forever, because '${first}' and '${second}' are activated separately and their tokens do not meet. ` +
      'Put a parallel gateway in front of them, and activate that';
    yield { element: gateway, text };
  }
}

/**
 * Maps each node to the single activatable element that leads to it, or to `SEVERAL`. An entry changes at most twice, so the
 * search is linear.
 */
function originsOf(
  starts: readonly (readonly [string, string | typeof SEVERAL])[],
  successors: ReadonlyMap<string, readonly string[]>,
): ReadonlyMap<string, string | typeof SEVERAL> {
  const origins = new Map<string, string | typeof SEVERAL>();
  const queue = [...starts];
  for (const [id, arriving] of queue) {
    const known = origins.get(id);
    if (known === arriving || known === SEVERAL) continue;
    const origin = known === undefined ? arriving : SEVERAL;
    origins.set(id, origin);
    for (const next of successors.get(id) ?? []) queue.push([next, origin]);
  }
  return origins;
}

function grouped(pairs: readonly (readonly [string, string])[]): ReadonlyMap<string, readonly string[]> {
  const groups = new Map<string, string[]>();
  for (const [key, item] of pairs) append(groups, key, item);
  return groups;
}

function referenceOf(element: XmlElement, attribute: string): string {
  return element.attribute(attribute)?.trim() ?? '';
}
