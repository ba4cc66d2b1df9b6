/** Smaller variants of a model, for shrinking a failing scenario. */
import type { ModelElement } from '../../model-language.js';
import { problemsOfModel } from './model-problems.js';
import { isBrake, ProcessGraph } from './process-graph.js';

type Reduction = (graph: ProcessGraph) => void;

/** Shrinking keeps these attributes, because without them an element would change its kind or could loop endlessly. */
const STRUCTURAL_ATTRIBUTES =
  /^(attachedTo|triggeredByEvent|interrupting|cancelActivity|forCompensation|default)$/;

/** Yields the valid variants of a process that lack one element, flow or attribute, smallest first. */
export function* shrinkModel(text: string): Generator<string> {
  const original = new ProcessGraph(text);
  const variants = reductionsOf(original).map((reduce) => {
    const graph = new ProcessGraph(text);
    reduce(graph);
    return graph.text;
  });
  for (const variant of [...new Set(variants)].sort((a, b) => a.length - b.length)) {
    if (variant.length < original.text.length && problemsOfModel(variant).length === 0) yield variant;
  }
}

function reductionsOf({ process, elements, flows }: ProcessGraph): Reduction[] {
  const removals = [...elements, ...flows].map(({ id }): Reduction => (graph) => {
    for (const node of [...graph.elements, ...graph.flows]) if (node.id === id) graph.remove(node);
  });
  const simplifications = [process, ...elements.filter((element) => !isBrake(element))].flatMap((element) =>
    simplificationsOf(element).map((simplify): Reduction => (graph) => {
      for (const each of [graph.process, ...graph.elements])
        if (each.id === element.id) simplify(each.attributes);
    }),
  );
  return [...removals, ...simplifications];
}

/** Returns functions that each remove one attribute or one listener from the element. */
function simplificationsOf(element: ModelElement): ((attributes: Map<string, string>) => void)[] {
  return [...element.attributes]
    .filter(([name]) => !STRUCTURAL_ATTRIBUTES.test(name))
    .flatMap(([name, value]) => {
      const listeners = /listeners$/i.test(name) && value.includes(',') ? value.split(',') : [];
      return [
        (attributes: Map<string, string>) => attributes.delete(name),
        ...listeners.map(
          (listener) => (attributes: Map<string, string>) =>
            attributes.set(name, listeners.filter((each) => each !== listener).join(',')),
        ),
      ];
    });
}
