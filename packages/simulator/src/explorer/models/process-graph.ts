/** A process of the model language as a graph that can be edited. */
import { formatModel, type ModelElement, type ModelFlow, parseModel } from '../../model-language.js';

/** The attributes of an element. An undefined value omits the attribute. */
export type Attributes = Readonly<Record<string, string | undefined>>;

/**
 * The ID prefix of a "brake". A brake is a service task that the generator puts on every path that can run repeatedly. Each round
 * of a loop then waits for a job, so the engine always becomes idle. Random edits never change a brake, and remove it only
 * together with its path.
 */
const BRAKE = 'again';

export const isBrake = ({ id }: ModelElement): boolean => id.startsWith(BRAKE);
export const isEventSubProcess = ({ attributes }: ModelElement): boolean =>
  attributes.has('triggeredByEvent');
export const isAdHoc = ({ type }: ModelElement): boolean => type === 'adHocSubProcess';
export const isActivity = (element: ModelElement): boolean =>
  /task|SubProcess|Activity/i.test(element.type) && !isEventSubProcess(element);

export function elementsIn({ children }: ModelElement): ModelElement[] {
  return children.filter((child) => 'type' in child);
}

export function flowsIn({ children }: ModelElement): ModelFlow[] {
  return children.filter((child) => 'source' in child);
}

export function setAttributes(element: ModelElement, attributes: Attributes): void {
  for (const [name, value] of Object.entries(attributes)) {
    if (value === undefined) element.attributes.delete(name);
    else element.attributes.set(name, value);
  }
}

export class ProcessGraph {
  readonly process: ModelElement;

  constructor(text: string) {
    const [process] = parseModel(text);
    if (process === undefined) throw new Error(`Expected a process, but was: ${text}`);
    this.process = process;
  }

  get text(): string {
    return formatModel([this.process]);
  }

  /** The flow nodes of all scopes. */
  get elements(): ModelElement[] {
    const below = (scope: ModelElement): ModelElement[] =>
      elementsIn(scope).flatMap((element) => [element, ...below(element)]);
    return below(this.process);
  }

  get scopes(): ModelElement[] {
    return [this.process, ...this.elements.filter(({ type }) => /subProcess/i.test(type))];
  }

  get flows(): ModelFlow[] {
    return this.scopes.flatMap(flowsIn);
  }

  scopeOf(node: ModelElement | ModelFlow): ModelElement {
    return this.scopes.find(({ children }) => children.includes(node)) ?? this.process;
  }

  /** Adds an element to a scope. IDs are numbered by type, so that different processes share IDs that a migration can map. */
  add(scope: ModelElement, type: string, attributes: Attributes = {}, idPrefix = type): ModelElement {
    const element = { id: this.#freeId(idPrefix), type, attributes: new Map<string, string>(), children: [] };
    setAttributes(element, attributes);
    scope.children.push(element);
    return element;
  }

  addBrake(scope: ModelElement): ModelElement {
    return this.add(scope, 'serviceTask', { type: 'work' }, BRAKE);
  }

  connect(source: ModelElement, targetId: string, condition?: string): ModelFlow {
    const flow = { id: this.#freeId('flow'), source: source.id, target: targetId, condition };
    this.scopeOf(source).children.push(flow);
    return flow;
  }

  /** Changes the target of a flow. The flow keeps its ID and its condition, as it does in the Modeler. */
  redirect(flow: ModelFlow, targetId: string): void {
    const { children } = this.scopeOf(flow);
    children.splice(children.indexOf(flow), 1, { ...flow, target: targetId });
  }

  /** Puts a path from `first` to `last` into the middle of the flow. */
  insert(flow: ModelFlow, first: ModelElement, last = first): void {
    this.redirect(flow, first.id);
    this.connect(last, flow.target);
  }

  /** Redirects an element's incoming flows to its successor. Returns false if it has no successor. */
  bypass(element: ModelElement): boolean {
    const flows = flowsIn(this.scopeOf(element));
    const outgoing = flows.filter(({ source }) => source === element.id);
    const [first] = outgoing;
    if (first === undefined) return false;
    for (const flow of flows) if (flow.target === element.id) this.redirect(flow, first.target);
    for (const flow of outgoing) this.#delete(flow);
    return true;
  }

  /**
   * Removes a node, and everything that becomes unreachable. An element is normally bypassed: its predecessors are connected to
   * its successor. A sequence flow, or a task that slows down a loop (a brake), is removed without a bypass.
   */
  remove(node: ModelElement | ModelFlow): void {
    const scope = this.scopeOf(node);
    if ('type' in node && !isBrake(node)) this.bypass(node);
    this.#delete(node);
    const reachable = reachableIn(scope);
    for (const element of elementsIn(scope)) if (!reachable.has(element.id)) this.#delete(element);
    for (const flow of flowsIn(scope)) {
      if (!reachable.has(flow.source) || !reachable.has(flow.target)) this.#delete(flow);
    }
    const flowIds = flowsIn(scope).map(({ id }) => id);
    for (const { attributes } of elementsIn(scope)) {
      if (!flowIds.includes(attributes.get('default') ?? '')) attributes.delete('default');
    }
  }

  #delete(node: ModelElement | ModelFlow): void {
    const { children } = this.scopeOf(node);
    children.splice(children.indexOf(node), 1);
  }

  #freeId(prefix: string): string {
    const ids = new Set([...this.elements, ...this.flows].map(({ id }) => id));
    let number = 1;
    while (ids.has(`${prefix}${number}`)) number += 1;
    return `${prefix}${number}`;
  }
}

/** The IDs of the elements of a scope at which a token can arrive. */
function reachableIn(scope: ModelElement): ReadonlySet<string> {
  const elements = elementsIn(scope);
  const flows = flowsIn(scope);
  const isEntry = (element: ModelElement): boolean =>
    element.type === 'startEvent' ||
    isEventSubProcess(element) ||
    (isAdHoc(scope) && isActivity(element) && !element.attributes.has('forCompensation'));
  const leadsTo = ({ id, attributes }: ModelElement, next: ModelElement): boolean =>
    flows.some(({ source, target }) => source === id && target === next.id) ||
    next.attributes.get('attachedTo') === id ||
    attributes.get('compensatedBy') === next.id ||
    (attributes.has('link') && attributes.get('link') === next.attributes.get('link'));
  const reached = new Set(elements.filter(isEntry));
  for (const element of reached) for (const next of elements) if (leadsTo(element, next)) reached.add(next);
  return new Set([...reached].map(({ id }) => id));
}
