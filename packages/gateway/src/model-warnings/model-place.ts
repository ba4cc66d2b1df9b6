/** Describes a place in a model file by line, element id and label, as a modeler would recognize it. */
import type { ModelProblem } from '@grevy/bpmn';
import { descendantsOf, type XmlDocument, type XmlElement } from '@grevy/xml';
import { MAX_WARNING_PART_LENGTH } from '../limits.js';

export interface ModelPlace {
  readonly line?: number | undefined;
  /** The id of the task, event, flow, process or decision. */
  readonly elementId?: string | undefined;
  /** The element's name in the diagram, on one line. */
  readonly label?: string | undefined;
}

/** The XML elements whose children are drawn as elements of a diagram. */
const CONTAINERS = ['definitions', 'process', 'subProcess', 'adHocSubProcess', 'transaction'];

export function placeOf(element: XmlElement): ModelPlace & { readonly line: number } {
  const drawn = drawnElementOf(element);
  const id = drawn.attribute('id')?.trim();
  const label = drawn.attribute('name')?.replace(/\s+/g, ' ').trim();
  return { line: element.line, elementId: id && shortened(id), label: label ? shortened(label) : undefined };
}

/** The task, event, flow, process or decision that an XML element is a part of. */
export function drawnElementOf(element: XmlElement): XmlElement {
  let current = element;
  while (current.parent !== undefined) {
    const isDrawn = CONTAINERS.includes(current.parent.localName) && current.attribute('id') !== undefined;
    if (isDrawn && !current.localName.endsWith('LoopCharacteristics')) break;
    current = current.parent;
  }
  return current;
}

/** Finds the place in a file for the element id in a problem that a model parser has reported. */
export class ModelPlaces {
  readonly #elements = new Map<string, XmlElement>();

  /**
   * Indexes the elements of a model file by their ids.
   * @param document the parsed file, or undefined if it is not XML
   */
  constructor(document: XmlDocument | undefined) {
    if (document === undefined) return;
    for (const element of descendantsOf(document.root)) {
      const id = element.namespace === document.root.namespace ? element.attribute('id') : undefined;
      if (id !== undefined) this.#elements.set(id.trim(), element);
    }
  }

  of({ elementId, line }: Omit<ModelProblem, 'message'>): ModelPlace {
    const element = elementId === undefined ? undefined : this.#elements.get(elementId.trim());
    return element === undefined ? { line } : { ...placeOf(element), line: line ?? element.line };
  }
}

export function shortened(text: string): string {
  return text.length > MAX_WARNING_PART_LENGTH ? `${text.slice(0, MAX_WARNING_PART_LENGTH)}…` : text;
}
