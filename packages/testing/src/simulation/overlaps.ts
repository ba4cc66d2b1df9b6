/**
 * Reports the overlapping gateway conditions that `grevy check` finds. Simulating paths cannot reveal them, because the gateway
 * simply takes one of the flows without an incident.
 */
import { findOverlappingConditions, readModelData } from '@grevy/bpmn/data-flow';
import type { Finding, PossibleOverlap } from './finding.js';
import type { SimulatedModel } from './simulated-model.js';

export function overlapsOf({ sources, contract }: SimulatedModel): {
  readonly proven: readonly Finding[];
  readonly possible: readonly PossibleOverlap[];
} {
  const models = readModelData(sources, contract);
  const byXml = new Map(models.elements.map((data) => [data.xml, data]));
  const proven: Finding[] = [];
  const possible: PossibleOverlap[] = [];
  for (const { place, message: text, isCertain } of findOverlappingConditions(models)) {
    const gateway = place.xml && byXml.get(place.xml);
    if (gateway === undefined) continue;
    const [processId, elementId] = [gateway.process.id, gateway.element.id];
    const message = `At '${elementId}': ${text}`;
    if (isCertain === true)
      proven.push({
        kind: 'overlapping-conditions',
        processId,
        elementIds: [elementId],
        message,
        seed: undefined,
        steps: [],
      });
    else possible.push({ processId, elementId, message });
  }
  return { proven, possible };
}
