/** The elements that a diagram shows, and their connections. The model may be invalid: a broken reference is left out. */
import { descendantsOf, type XmlElement } from '@grevy/xml';
import { FLOW_NODES, SUB_PROCESSES } from '../document/element-kinds.js';
import { BPMN_NAMESPACE } from '../document/namespaces.js';
import { append } from '../grouping.js';

export interface Connection {
  readonly element: XmlElement;
  readonly source: XmlElement;
  readonly target: XmlElement;
}

function named(...names: readonly string[]): (element: XmlElement) => boolean {
  const known = new Set(names);
  return ({ namespace, localName }) => known.has(localName) && namespace === BPMN_NAMESPACE;
}

export const isSubProcess = named(...SUB_PROCESSES);
export const isFlowNode = named(...FLOW_NODES);
export const isArtifact = named('textAnnotation', 'dataObjectReference', 'dataStoreReference');
const isConnection = named(
  'sequenceFlow',
  'messageFlow',
  'association',
  'dataInputAssociation',
  'dataOutputAssociation',
);

export function childrenNamed(parent: XmlElement, name: string): readonly XmlElement[] {
  return parent.children.filter(({ localName }) => localName === name);
}

/** Whether an element has an id. A diagram cannot refer to an element without one. */
function hasId(element: XmlElement): boolean {
  return element.attribute('id') !== undefined;
}

export function isInside({ parent }: XmlElement, ancestor: XmlElement): boolean {
  return parent !== undefined && (parent === ancestor || isInside(parent, ancestor));
}

/** The lanes directly in a process or a lane. */
export function lanesOf(parent: XmlElement): readonly XmlElement[] {
  const [laneSet] = childrenNamed(parent, parent.localName === 'lane' ? 'childLaneSet' : 'laneSet');
  return laneSet === undefined ? [] : childrenNamed(laneSet, 'lane').filter(hasId);
}

export class ModelGraph {
  readonly byId = new Map<string, XmlElement>();
  readonly connections = new Map<XmlElement, Connection>();
  /** The activity of each boundary event. */
  readonly hosts = new Map<XmlElement, XmlElement>();
  /** The innermost lane of each flow node. */
  readonly lanes = new Map<XmlElement, XmlElement>();
  /** The participant of each process. */
  readonly pools = new Map<XmlElement, XmlElement>();
  readonly #connectionsAt = new Map<XmlElement, Connection[]>();
  readonly #boundaryEvents = new Map<XmlElement, XmlElement[]>();

  /**
   * Indexes the elements of a file.
   * @param throwIfCancelled is called by each step whose work grows with the diagram
   */
  constructor(
    readonly root: XmlElement,
    readonly throwIfCancelled: () => void,
  ) {
    for (const element of descendantsOf(root)) {
      const id = element.attribute('id');
      if (id !== undefined && this.byId.get(id)?.namespace !== BPMN_NAMESPACE) this.byId.set(id, element);
    }
    for (const element of this.byId.values()) {
      if (isConnection(element)) this.#connect(element);
      const host = this.referenced(element, 'attachedToRef');
      if (host !== undefined && host.parent === element.parent && host.localName !== 'boundaryEvent') {
        this.hosts.set(element, host);
        append(this.#boundaryEvents, host, element);
      }
      const process = this.referenced(element, 'processRef');
      if (process?.localName === 'process' && !this.pools.has(process)) this.pools.set(process, element);
      for (const member of this.membersOf(element)) this.lanes.set(member, element);
    }
  }

  /** The element that an attribute, or else a child element, of this name refers to. */
  referenced(element: XmlElement, name: string): XmlElement | undefined {
    return this.#resolve(element.attribute(name) ?? childrenNamed(element, name)[0]?.text() ?? '');
  }

  /** Returns the children of a scope that can be drawn. If several children share an id, only the first is returned. */
  childrenOf(scope: XmlElement): readonly XmlElement[] {
    return scope.children.filter((child) => this.referenced(child, 'id') === child);
  }

  membersOf(lane: XmlElement): readonly XmlElement[] {
    return childrenNamed(lane, 'flowNodeRef').flatMap((member) => this.#resolve(member.text()) ?? []);
  }

  connectionsAt(element: XmlElement): readonly Connection[] {
    return this.#connectionsAt.get(element) ?? [];
  }

  boundaryEventsOf(activity: XmlElement): readonly XmlElement[] {
    return this.#boundaryEvents.get(activity) ?? [];
  }

  #resolve(reference: string): XmlElement | undefined {
    return this.byId.get(reference) ?? this.byId.get(reference.slice(reference.indexOf(':') + 1).trim());
  }

  #connect(element: XmlElement): void {
    const { localName, parent } = element;
    const source = localName === 'dataOutputAssociation' ? parent : this.referenced(element, 'sourceRef');
    const target = localName === 'dataInputAssociation' ? parent : this.referenced(element, 'targetRef');
    if (source === undefined || target === undefined) return;
    const connection = { element, source, target };
    this.connections.set(element, connection);
    for (const end of new Set([source, target])) append(this.#connectionsAt, end, connection);
  }
}
