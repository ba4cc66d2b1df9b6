/** Finds the parts of a process that may see variables whose names the model does not reveal, such as the results of a job. */
import type { FlowNode, ProcessElement } from '../../model/elements.js';
import type { PlacedRead } from '../data-flow.js';
import { writesUnknownVariables, type ElementData } from '../element-data.js';
import { followers } from '../followers.js';
import { startedWithoutFlow } from '../reachability.js';

/** Returns the elements and flows that can run after an element that writes unknown variables. */
export function behindUnknownWriters(elements: readonly ElementData[]): ReadonlySet<ProcessElement> {
  const writers = elements.filter(writesUnknownVariables).flatMap(({ element }): readonly FlowNode[] => {
    if (element.elementType === 'SEQUENCE_FLOW') return [];
    if (element.elementType === 'PROCESS') return element.startEvents;
    return ['loop' in element.flowScope ? element.flowScope : element];
  });
  const nodes = [...followers(writers, undefined, startedWithoutFlow)];
  const listening = elements.flatMap(({ element, listeners }) => (listeners.length > 0 ? element : []));
  return new Set([...nodes, ...listening, ...[...writers, ...nodes].flatMap(({ outgoing }) => outgoing)]);
}

/**
 * Whether a variable read may refer to its own element's result, whose variables the model does not name. For example, a name in
 * a service task's output mapping may refer to the worker's result instead of an outer variable.
 */
export function isMappingOfUnknownResult({ by, text }: Pick<PlacedRead, 'by' | 'text'>): boolean {
  const isAfterwards =
    text?.xml.localName === 'output' ||
    text?.name === 'outputElement' ||
    text?.name === 'completionCondition';
  return isAfterwards && by !== undefined && writesUnknownVariables(by);
}
