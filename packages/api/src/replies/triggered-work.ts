/**
 * Follows the work that a message has triggered, and tells whether it has ended (ADR 370). The work of a start event is its whole
 * scope. The work of any other receiver is the path of its token, up to an end or to the wait for the next event.
 */
import type { MessageArrival, MessageHistory, ModelNode, PastElement } from './message-history.js';
import { receiverIdOf } from './message-receiver.js';

export class TriggeredWork {
  /** The element instances of the work, by key. */
  readonly members = new Map<number, PastElement>();
  /** The element instances at which a token of the work waits for the next event. What follows them is that event's work. */
  readonly stops: PastElement[] = [];
  /** The members that a token has passed, without the elements inside them. */
  readonly #steps: PastElement[] = [];
  /** The IDs of the boundary events and event sub-processes that messages have triggered. Each has its own work. */
  readonly #receiverIds: ReadonlySet<string>;
  /** Whether a token is between two elements, because the command that moves it on is not processed yet. */
  #isTokenUnderway = false;
  /** Whether the flow scope has ended while a token was between two elements. */
  #isTokenDropped = false;
  /** A step after which the work's token has got lost among others, because several were underway to the same element. */
  #lostAt: PastElement | undefined;

  constructor(
    private readonly history: MessageHistory,
    private readonly arrival: MessageArrival,
    receiver: PastElement,
  ) {
    this.#receiverIds = new Set(history.arrivals.map((each) => receiverIdOf(history, each)));
    this.#addScope(receiver);
    this.#steps.push(receiver);
    // The loop also visits the steps that it appends.
    if (!startsScope(receiver)) for (const step of this.#steps) this.#follow(step);
  }

  get isTerminated(): boolean {
    return this.#isTokenDropped || this.#lastStep.isTerminated;
  }

  /** The step that has ended last, or one that is still active. */
  get #lastStep(): PastElement {
    return this.#steps.reduce((last, step) => (step.until > last.until ? step : last));
  }

  /** The position at which the work has ended, or `Infinity`. */
  get until(): number {
    return this.#isTokenUnderway ? Infinity : this.#lastStep.until;
  }

  /** The scope whose variables are the result of the work. */
  get resultScope(): number {
    const lastStep = this.#lastStep;
    return startsScope(lastStep) ? lastStep.key : (lastStep.scope ?? lastStep.key);
  }

  /**
   * Returns an element of the path that another token has used at the same time. Tokens have no identity, so the steps behind
   * that element may be the other token's.
   */
  sharedElementBefore(position: number): PastElement | undefined {
    if (this.#lostAt !== undefined && this.#lostAt.until <= position) return this.#lostAt;
    // A receiver that has subscribed itself is known by its key, however many instances its element has.
    const steps = this.#steps.filter(
      (step) => !startsScope(step) && step.key !== this.arrival.subscriber && step.since <= position,
    );
    return steps.find(({ scope, elementId }) =>
      this.history
        .childrenOf(scope)
        .some(
          (other) =>
            other.elementId === elementId &&
            other.until > this.arrival.position &&
            other.since < position &&
            !this.members.has(other.key) &&
            !this.stops.includes(other),
        ),
    );
  }

  #addScope(element: PastElement): void {
    this.members.set(element.key, element);
    for (const child of this.history.childrenOf(element.key))
      if (!this.#isOtherWork(child)) this.#addScope(child);
  }

  #isOtherWork({ type, elementId }: PastElement): boolean {
    return (type === 'EVENT_SUB_PROCESS' || type === 'BOUNDARY_EVENT') && this.#receiverIds.has(elementId);
  }

  #follow(step: PastElement): void {
    const { history } = this;
    const scope = history.element(step.scope);
    // The sequence flows and boundary events of a multi-instance activity belong to its body.
    const next = scope?.type === 'MULTI_INSTANCE_BODY' ? [] : (history.nodeOf(step)?.next ?? []);
    const successors = this.#successorsOf(step, new Set(next.flatMap((node) => acrossFlow(node, 'next'))));
    for (const successor of successors) this.#enter(successor);
    if (step.until === Infinity || step.isTerminated || scope === undefined) return;
    const targets = next
      .filter(({ type }) => type !== 'boundaryEvent')
      .flatMap((node) => acrossFlow(node, 'next'));
    if (targets.length === 0) return this.#leave(scope, step);
    const hasMovedOn = successors.some(({ since, type }) => since > step.until && type !== 'BOUNDARY_EVENT');
    if (hasMovedOn || targets.some((target) => this.#waitsForOthers(target))) return;
    const isEntered = ({ elementId, since }: PastElement) =>
      since > step.until && targets.some(({ id }) => id === elementId);
    if (history.childrenOf(scope.key).some(isEntered)) this.#lostAt = step;
    else if (scope.until === Infinity) this.#isTokenUnderway = true;
    else this.#isTokenDropped = true;
  }

  /** Whether a node is a join that may lack a token. The work's own tokens suffice for a parallel gateway that they all have reached. */
  #waitsForOthers({ gateway, previous }: ModelNode): boolean {
    if (gateway === undefined || previous.length < 2) return false;
    const isPassed = ({ id }: ModelNode) =>
      this.#steps.some(({ elementId, until }) => elementId === id && until < Infinity);
    return gateway !== 'parallelGateway' || !previous.flatMap((flow) => flow.previous).every(isPassed);
  }

  /** Returns the element instances among `targets` that a step of the work has caused, from this step on. */
  #successorsOf(step: PastElement, targets: ReadonlySet<ModelNode>): readonly PastElement[] {
    const targetIds = new Set([...targets].map(({ id }) => id));
    const from = Math.max(step.since, this.arrival.position);
    const siblings = this.history.childrenOf(step.scope).filter(({ until }) => until > from);
    return siblings.filter((each) => {
      if (each.since <= from || !targetIds.has(each.elementId) || this.#isOtherWork(each)) return false;
      return this.members.has(this.#causeOf(each, siblings)?.key ?? 0);
    });
  }

  /** Returns the predecessor that has completed last before an element's activation, or the activity of a boundary event. */
  #causeOf(element: PastElement, siblings: readonly PastElement[]): PastElement | undefined {
    const previous = this.history.nodeOf(element)?.previous ?? [];
    const ids = new Set(previous.flatMap((node) => acrossFlow(node, 'previous')).map(({ id }) => id));
    const earlier = siblings.filter(({ elementId, since }) => ids.has(elementId) && since < element.since);
    if (element.type === 'BOUNDARY_EVENT') return earlier.at(-1);
    const completed = earlier.filter(({ until, isTerminated }) => until < element.since && !isTerminated);
    return completed.sort((one, other) => one.until - other.until).at(-1);
  }

  #enter(element: PastElement): void {
    if (this.members.has(element.key) || this.stops.includes(element)) return;
    const awaitsEvent =
      element.type === 'EVENT_BASED_GATEWAY' || this.history.nodeOf(element)?.awaitsOutsideEvent === true;
    if (awaitsEvent || this.#containsSubscriber(element)) {
      this.stops.push(element);
    } else {
      this.#addScope(element);
      this.#steps.push(element);
    }
  }

  /** Whether the path has come back to the element that awaited the message, or to a sub-process around it. */
  #containsSubscriber({ elementId }: PastElement): boolean {
    const { history } = this;
    for (let each = history.element(this.arrival.subscriber); each; each = history.element(each.scope))
      if (each.elementId === elementId) return true;
    return false;
  }

  /** Continues behind a sub-process or a multi-instance body, if the token that has ended was its last one. */
  #leave(scope: PastElement, step: PastElement): void {
    if (startsScope(scope) || this.members.has(scope.key)) return;
    if (this.history.childrenOf(scope.key).some(({ until }) => until > step.until)) return;
    this.members.set(scope.key, scope);
    this.#steps.push(scope);
  }
}

function startsScope({ type }: PastElement): boolean {
  return type === 'PROCESS' || type === 'EVENT_SUB_PROCESS';
}

function acrossFlow(node: ModelNode, direction: 'next' | 'previous'): readonly ModelNode[] {
  return node.type === 'sequenceFlow' ? node[direction] : [node];
}
