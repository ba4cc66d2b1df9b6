/**
 * Derives the tokens that wait at joining gateways from the elements that have completed before them. The result is reliable only
 * outside loops (spec 37 §2 C).
 */
import type { ElementInstance } from '@grevy/api';
import type { FlowNode, SequenceFlow } from '@grevy/bpmn';
import { joinsTokens } from '@grevy/engine';
import { putEntry } from '../running-instances.js';
import { type Derivation, nameOf, type SearchedElement } from './searched-element.js';

type ById = ReadonlyMap<string, readonly ElementInstance[]>;

interface Past {
  /**
   * The element instances of the whole process instance, by element id. `own` has only those inside the current scope instance.
   */
  readonly all: ById;
  readonly own: ById;
  readonly isOnlyInstanceOfScope: boolean;
  readonly takenFlowIds: ReadonlySet<string>;
}

export async function addTokens(scope: SearchedElement, derivation: Derivation): Promise<void> {
  const { model, history, report } = derivation;
  const joins = model.elements.filter(
    (each): each is FlowNode =>
      'incoming' in each && each.flowScope === scope.element && joinsTokens(each) && each.incoming.length > 1,
  );
  if (joins.length === 0) return;
  const takenFlowIds = await history.takenFlowIds();
  const reached = joins.filter(({ incoming }) => incoming.some(({ id }) => takenFlowIds.has(id)));
  if (reached.length === 0) return;
  const all = byId(await history.elements());
  // For a migrated instance, waiting tokens cannot be derived reliably, because a flow that was taken in an earlier version may
  // lead to another element in this version.
  const isMigrated = (await history.migrations()).earlierDefinitionKeys.size > 0;
  const instancesOfScope = all
    .get(scope.element.id)
    ?.filter(({ type }) => type === scope.value.bpmnElementType);
  const isOnlyInstanceOfScope = (instancesOfScope?.length ?? 1) === 1;
  const own = isOnlyInstanceOfScope ? all : byId(await history.childrenOf(scope.keyText));
  for (const join of reached) {
    const flows = waitingFlows(join, { all, own, isOnlyInstanceOfScope, takenFlowIds });
    if (flows === undefined || (isMigrated && flows.length > 0)) {
      const cause = flows === undefined ? 'tokens reach it repeatedly' : 'the instance has been migrated';
      const reason = `Searches do not show how many tokens wait at '${join.id}' in ${nameOf(scope)}, because ${cause}.`;
      report('unsearchable-state', reason);
      continue;
    }
    for (const { id } of flows)
      putEntry(scope.running, {
        type: 'WAITING_TOKENS',
        value: { scopeKey: scope.running.key, sequenceFlowId: id, count: 1 },
      });
  }
}

/** Returns the join's incoming flows on which a token waits, or undefined if that cannot be determined. */
function waitingFlows(join: FlowNode, past: Past): readonly SequenceFlow[] | undefined {
  const firings = past.own.get(join.id)?.length ?? 0;
  const arrivals = join.incoming.map((flow) => arrivalsOn(flow, past));
  if (arrivals.includes(undefined)) return undefined;
  const most = Math.max(...arrivals.map(Number));
  if (firings === 0) return most > 1 ? undefined : join.incoming.filter((_, index) => arrivals[index] === 1);
  // Decide whether the join has consumed all tokens that arrived. A parallel join takes one per flow each time it fires. An
  // inclusive join takes a varying number, so it is known to be empty only if no flow was taken more than once.
  const isEmpty =
    join.elementType === 'PARALLEL_GATEWAY' ? arrivals.every((count) => count === firings) : most === 1;
  return isEmpty && !hasLateArrival(join, past) ? [] : undefined;
}

/** Returns whether a token arrived at the join after the join last fired. Such a token may still be waiting there. */
function hasLateArrival({ id, incoming }: FlowNode, { own, takenFlowIds }: Past): boolean {
  const firedMs = Date.parse(own.get(id)?.at(-1)?.startDate ?? '');
  return incoming
    .filter((flow) => takenFlowIds.has(flow.id))
    .flatMap(({ source }) => own.get(source.id) ?? [])
    .some(({ state, endDate }) => state === 'COMPLETED' && Date.parse(endDate ?? '') > firedMs);
}

function arrivalsOn({ id, source }: SequenceFlow, past: Past): number | undefined {
  if (!past.takenFlowIds.has(id)) return 0;
  const completionsIn = (instances: ById) =>
    instances
      .get(source.id)
      ?.filter(({ state, type }) => state === 'COMPLETED' && type === source.elementType).length ?? 0;
  const completions = completionsIn(past.own);
  // The sequence flow was taken although its source element never completed. Its token must therefore come from a modification or
  // a migration.
  if (completionsIn(past.all) === 0) return past.isOnlyInstanceOfScope ? 1 : undefined;
  const chooses =
    (source.elementType === 'EXCLUSIVE_GATEWAY' || source.elementType === 'INCLUSIVE_GATEWAY') &&
    source.outgoing.length > 1;
  return chooses && completions > 0 && completionsIn(past.all) > 1 ? undefined : completions;
}

function byId(instances: readonly ElementInstance[]): ById {
  return Map.groupBy(instances, ({ elementId }) => elementId);
}
