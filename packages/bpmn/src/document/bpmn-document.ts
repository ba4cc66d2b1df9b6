/**
 * Wraps the XML elements of a BPMN file, with the lookups that the validation rules and the builder of the executable model
 * share. Invariant: the file follows the schema (schema/bpmn-schema.ts), so required attributes exist and ids are unique.
 */
import type { XmlDocument, XmlElement } from '@grevy/xml';
import { append } from '../grouping.js';
import { BPMN_NAMESPACE, ZEEBE_NAMESPACE } from './namespaces.js';
import { Semantics } from './semantics.js';

/** Thrown when a validation rule needs a flow that an `<incoming>` or `<outgoing>` element names, but that does not exist. */
export class UnresolvedFlow extends Error {
  constructor(
    id: string,
    readonly element: XmlElement,
  ) {
    super(`Unable to find a model element instance for id ${id}`);
  }
}

/**
 * The references to root elements that are indexed in reverse, so that rules can find all users of a message, signal or
 * escalation.
 */
const ROOT_REFERENCES = [
  ['messageRef', 'message'],
  ['signalRef', 'signal'],
  ['escalationRef', 'escalation'],
] as const;

export class BpmnDocument {
  readonly definitions: XmlElement;
  readonly semantics: Semantics;
  /** All processes of the file, executable or not, in document order. */
  readonly processes: readonly XmlElement[];
  readonly executableProcesses: readonly XmlElement[];
  readonly #byId = new Map<string, XmlElement>();
  readonly #boundaryEvents = new Map<string, XmlElement[]>();
  readonly #associations = new Map<string, XmlElement[]>();
  readonly #flowsBySource = new Map<string, XmlElement[]>();
  /** The last flow of the document that leads to an element, by the element's id. */
  readonly #lastFlows = new Map<string, XmlElement>();
  readonly #referring = new Map<XmlElement, XmlElement[]>();
  readonly #incoming = new Map<XmlElement, readonly XmlElement[]>();
  readonly #outgoing = new Map<XmlElement, readonly XmlElement[]>();
  #callActivityIndexes: ReadonlyMap<string, number> | undefined;

  constructor({ root }: XmlDocument, semantics = new Semantics()) {
    this.semantics = semantics;
    this.definitions = root;
    this.processes = childrenOf(root, 'process');
    this.executableProcesses = this.processes.filter(
      (process) => process.attribute('isExecutable')?.trim() === 'true',
    );
    this.#index(root);
    for (const process of this.processes) this.#indexReferences(process);
  }

  #index(element: XmlElement): void {
    const id = idOf(element);
    if (id !== undefined && element.namespace === BPMN_NAMESPACE) this.#byId.set(id, element);
    if (isBpmn(element, 'boundaryEvent')) addByReference(this.#boundaryEvents, element, 'attachedToRef');
    if (isBpmn(element, 'association')) addByReference(this.#associations, element, 'sourceRef');
    if (isBpmn(element, 'sequenceFlow')) addByReference(this.#flowsBySource, element, 'sourceRef');
    if (isBpmn(element, 'sequenceFlow'))
      this.#lastFlows.set(element.attribute('targetRef')?.trim() ?? '', element);
    for (const child of element.children) this.#index(child);
  }

  #indexReferences(element: XmlElement): void {
    for (const [attribute, type] of ROOT_REFERENCES) {
      const target = this.reference(element, attribute, type);
      if (target !== undefined) append(this.#referring, target, element);
    }
    for (const child of element.children) this.#indexReferences(child);
  }

  element(id: string): XmlElement | undefined {
    return this.#byId.get(id);
  }

  /** The element that an attribute refers to; undefined if it names nothing, or something of another type. */
  reference(element: XmlElement | undefined, attribute: string, type: string): XmlElement | undefined {
    const name = element?.attribute(attribute);
    const target = name === undefined ? undefined : this.#byId.get(localPart(name));
    return target !== undefined && isBpmn(target, type) ? target : undefined;
  }

  /** Returns the position of a call activity's id among the sorted ids of all call activities of the file. */
  callActivityIndexOf(callActivity: XmlElement): number {
    this.#callActivityIndexes ??= new Map(
      [...this.#byId]
        .flatMap(([id, element]) => (isBpmn(element, 'callActivity') ? id : []))
        .sort()
        .map((id, index) => [id, index]),
    );
    return this.#callActivityIndexes.get(idOf(callActivity) ?? '') ?? -1;
  }

  /** Boundary events attached to an activity, in document order. */
  boundaryEventsOf(activity: XmlElement): readonly XmlElement[] {
    return this.#boundaryEvents.get(idOf(activity) ?? '') ?? [];
  }

  /** Returns the associations that start at an element, in document order. */
  associationsFrom(source: XmlElement): readonly XmlElement[] {
    return this.#associations.get(idOf(source) ?? '') ?? [];
  }

  /** Returns the event definitions and tasks, in all processes of the file, that refer to a message, signal or escalation. */
  referringTo(target: XmlElement): readonly XmlElement[] {
    return this.#referring.get(target) ?? [];
  }

  /** The flows that have this source, whether or not its `<outgoing>` children name them. */
  flowsFrom(source: XmlElement): readonly XmlElement[] {
    return this.#flowsBySource.get(idOf(source) ?? '') ?? [];
  }

  /** Returns the element's incoming flow that comes last in the document, which is the first in execution order. */
  lastFlowTo(node: XmlElement): XmlElement | undefined {
    return this.#lastFlows.get(idOf(node) ?? '');
  }

  /**
   * Returns the flows that a node's `<incoming>` children name. Execution ignores these children, and uses the flows' own
   * references.
   */
  incomingOf(node: XmlElement): readonly XmlElement[] {
    return this.#flowsOf(node, 'incoming', this.#incoming);
  }

  /** The flows that the `<outgoing>` children name. */
  outgoingOf(node: XmlElement): readonly XmlElement[] {
    return this.#flowsOf(node, 'outgoing', this.#outgoing);
  }

  #flowsOf(
    node: XmlElement,
    name: string,
    known: Map<XmlElement, readonly XmlElement[]>,
  ): readonly XmlElement[] {
    const flows = known.get(node) ?? childrenOf(node, name).map((child) => this.#flow(child));
    known.set(node, flows);
    return flows;
  }

  #flow(reference: XmlElement): XmlElement {
    const id = localPart(textOf(reference));
    const flow = this.#byId.get(id);
    if (flow === undefined) throw new UnresolvedFlow(id, reference);
    return flow;
  }
}

function addByReference(lists: Map<string, XmlElement[]>, element: XmlElement, attribute: string): void {
  append(lists, localPart(element.attribute(attribute) ?? ''), element);
}

export function isBpmn(element: XmlElement, name: string): boolean {
  return element.localName === name && element.namespace === BPMN_NAMESPACE;
}

export function isZeebe(element: XmlElement, name: string): boolean {
  return element.localName === name && element.namespace === ZEEBE_NAMESPACE;
}

/** Returns an element's id without surrounding white space, which is insignificant in XML Schema's NCNames. */
export function idOf(element: XmlElement): string | undefined {
  return element.attribute('id')?.trim();
}

/** Children of the BPMN namespace with this name, in document order. */
export function childrenOf(element: XmlElement, name: string): readonly XmlElement[] {
  return element.children.filter((child) => isBpmn(child, name));
}

export function childOf(element: XmlElement, name: string): XmlElement | undefined {
  return element.children.find((child) => isBpmn(child, name));
}

/** The `zeebe:` extension elements with this name. */
export function extensionsOf(element: XmlElement, name: string): readonly XmlElement[] {
  const extensionElements = childOf(element, 'extensionElements');
  return extensionElements?.children.filter((child) => isZeebe(child, name)) ?? [];
}

export function extensionOf(element: XmlElement, name: string): XmlElement | undefined {
  return extensionsOf(element, name)[0];
}

export function eventDefinitionsOf(event: XmlElement): readonly XmlElement[] {
  return event.children.filter(
    (child) => child.namespace === BPMN_NAMESPACE && child.localName.endsWith('EventDefinition'),
  );
}

/** Direct children of a process or sub-process that are event sub-processes. */
export function eventSubProcessesOf(scope: XmlElement): readonly XmlElement[] {
  return childrenOf(scope, 'subProcess').filter(isEventSubProcess);
}

export function isEventSubProcess(subProcess: XmlElement): boolean {
  return booleanOf(subProcess, 'triggeredByEvent', false);
}

/** Whether a boundary event, or the start event of an event sub-process, is interrupting. */
export function isInterrupting(event: XmlElement): boolean {
  return booleanOf(event, event.localName === 'boundaryEvent' ? 'cancelActivity' : 'isInterrupting', true);
}

/**
 * Reads a boolean attribute. As in Zeebe, every text but `true` (in any letter case) is false, even `1`. Surrounding white space
 * is ignored if the schema declares the attribute.
 */
export function booleanOf(element: XmlElement, attribute: string, absent: boolean): boolean {
  const value = element.attribute(attribute);
  if (value === undefined) return absent;
  return (element.namespace === BPMN_NAMESPACE ? value.trim() : value).toLowerCase() === 'true';
}

export function textOf(element: XmlElement): string {
  return element.text().trim();
}

/** Removes the namespace prefix from a reference between elements of a file, where it has no meaning. */
export function localPart(name: string): string {
  const trimmed = name.trim();
  return trimmed.slice(trimmed.indexOf(':') + 1);
}
