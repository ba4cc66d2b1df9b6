/**
 * Finds the tokens of a canceled scope that had no element instance, because they waited at a join or were between two elements
 * (spec 30 §7.6).
 */
import type { CanceledElement, ElementRuns, RestartSource } from '@grevy/api';
import type { ExecutableProcess, FlowNode, SequenceFlow } from '@grevy/bpmn';

/** An index of the element instances and taken sequence flows of the canceled instance. */
export class SourceRuns {
  readonly #byScope: ReadonlyMap<number | null, readonly ElementRuns[]>;
  readonly #byElement: ReadonlyMap<string, readonly ElementRuns[]>;
  readonly #flows: ReadonlyMap<string, RestartSource['flows'][number]>;

  constructor(
    private readonly source: RestartSource,
    private readonly process: ExecutableProcess,
  ) {
    this.#byScope = Map.groupBy(source.runs, ({ scopeKey }) => scopeKey);
    this.#byElement = Map.groupBy(source.runs, ({ elementId }) => elementId);
    this.#flows = new Map(source.flows.map((flow) => [flow.elementId, flow]));
  }

  in(scopeKey: number | null): readonly ElementRuns[] {
    return this.#byScope.get(scopeKey) ?? [];
  }

  of(scopeKey: number | null, elementId: string): ElementRuns | undefined {
    return this.in(scopeKey).find((runs) => runs.isOfVersion && runs.elementId === elementId);
  }

  /**
   * Returns the ID of an element at which a token of the scope was moving, and not waiting, when the scope was canceled. Either
   * the token was on its way to that element, or the element started or completed during the cancellation. Returns undefined if
   * there is no such element.
   */
  movingElementIn({ key }: CanceledElement, isInterrupted: boolean): string | undefined {
    const { position } = this.source;
    const late = this.in(key).find((runs) => Math.max(runs.lastActivation, runs.lastCompletion) > position);
    if (late !== undefined || isInterrupted) return late?.elementId;
    const sent = new Map<FlowNode, number>();
    for (const { elementId, isOfVersion, completed, lastCompletion } of this.in(key)) {
      const element = this.process.elementsById.get(elementId);
      if (!isOfVersion || completed === 0 || element === undefined || element.elementType === 'SEQUENCE_FLOW')
        continue;
      const isChoice =
        element.elementType === 'EXCLUSIVE_GATEWAY' || element.elementType === 'INCLUSIVE_GATEWAY';
      for (const target of targetsOf(element).filter((each) => !isJoin(each))) {
        const runs = this.of(key, target.id);
        if (!isChoice) sent.set(target, (sent.get(target) ?? 0) + completed);
        // After an exclusive or inclusive gateway, a token is on its way to the next element if that element's incoming flows
        // were taken more often than it was activated. Both numbers are counted over the whole process instance, because the
        // history does not count taken flows by scope.
        const hasMissed = isChoice
          ? lastCompletion > (runs?.lastActivation ?? 0) &&
            this.#taken(target.incoming) > this.#activations(target.id)
          : (sent.get(target) ?? 0) > (runs?.activated ?? 0);
        if (hasMissed) return target.id;
      }
    }
    return undefined;
  }

  /**
   * Returns the sequence flows on which tokens were waiting at the joins of a scope. If the history lacks these flows, the result
   * is derived from the flows that were taken.
   * @returns undefined if the result cannot be derived unambiguously
   */
  waitingIn(canceled: CanceledElement, scope: ExecutableProcess | FlowNode): readonly string[] | undefined {
    if (canceled.sequenceFlowIds !== null) return canceled.sequenceFlowIds;
    const waiting: string[] = [];
    for (const join of this.process.elementsById.values()) {
      if (join.flowScope !== scope || join.elementType === 'SEQUENCE_FLOW' || !isJoin(join)) continue;
      if (this.#taken(join.incoming) === 0) continue;
      if (this.source.isMigrated || this.#activations(scope.id) > 1) return undefined;
      for (const flow of join.incoming) {
        const count = this.#tokensOn(flow, this.of(canceled.key, join.id));
        if (count === undefined) return undefined;
        waiting.push(...Array<string>(count).fill(flow.id));
      }
    }
    return waiting;
  }

  #tokensOn({ id, target }: SequenceFlow, fired: ElementRuns | undefined): number | undefined {
    const { taken = 0, since = 0 } = this.#flows.get(id) ?? {};
    if (fired === undefined) return taken;
    // Each activation of a parallel join consumes one token from this flow. If there were more activations than tokens, a client
    // has activated the join directly, and the number of waiting tokens is unknown.
    if (target.elementType === 'PARALLEL_GATEWAY')
      return taken < fired.activated ? undefined : taken - fired.activated;
    if (since > fired.lastActivation) return taken;
    return taken <= 1 ? 0 : undefined;
  }

  #taken(flows: readonly SequenceFlow[]): number {
    return flows.reduce((sum, { id }) => sum + (this.#flows.get(id)?.taken ?? 0), 0);
  }

  #activations(elementId: string): number {
    return (this.#byElement.get(elementId) ?? []).reduce((sum, { activated }) => sum + activated, 0);
  }
}

function isJoin({ elementType, incoming }: FlowNode): boolean {
  return (elementType === 'PARALLEL_GATEWAY' || elementType === 'INCLUSIVE_GATEWAY') && incoming.length > 1;
}

/**
 * Returns the elements to which an element can send tokens. An event-based gateway has none, because it activates its event
 * directly.
 */
function targetsOf(element: FlowNode): readonly FlowNode[] {
  if (element.elementType === 'INTERMEDIATE_THROW_EVENT' && element.event.type === 'LINK')
    return [element.event.target];
  return element.elementType === 'EVENT_BASED_GATEWAY' ? [] : element.outgoing.map(({ target }) => target);
}
