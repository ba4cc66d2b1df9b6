/**
 * Finds the timers and conditional events that have fired, and that a migration would open again under another ID or at another
 * element (spec 30 §8.9). Messages and signals need no check, because they fire again only if they are sent again.
 */
import type { CatchEvent, ExecutableProcess } from '@grevy/bpmn';
import { type TokenConflictValue, tokenConflict } from '@grevy/protocol';
import { isConditionMet } from '../../../behaviours/events/conditions.js';
import { catchEventsOf, evaluateAwaited } from '../../../behaviours/events/event-subscriptions.js';
import { evaluationContextOf } from '../../../behaviours/variables/expressions.js';
import { isFailure } from '../../../failure.js';
import { mapCatchEvents } from '../catch-event-mapping.js';
import type { ElementPlan } from '../element-plan.js';
import { isViolation, type Migration, targetIdOf } from '../migration.js';
import { waitsForEvents } from '../subscription-plan.js';
import { tokenGraphOf } from './token-graph.js';
import { closure } from './token-node.js';

export function repeatedEventsOf(
  migration: Migration,
  elements: readonly ElementPlan[],
): readonly TokenConflictValue[] {
  const opened = ownersOf(elements, ({ subscriptions }) =>
    subscriptions.opened.flatMap(({ kind, event }) =>
      kind === 'timer' || kind === 'condition' ? event : [],
    ),
  );
  if (opened.size === 0) return [];
  const fired = ownersOf(elements, (plan) => firedUnmappedEventsOf(migration, plan));
  return [...fired].flatMap(([old, oldOwner]) => {
    const stepIds = new Set(stepsBehind(migration.source, old).map((id) => targetIdOf(migration, id)));
    const isMappable = (event: CatchEvent) =>
      opened.get(event) === oldOwner && event.eventType === old.eventType;
    const sharing = [...opened.keys()].filter((event) =>
      stepsBehind(migration.target, event).some((id) => stepIds.has(id)),
    );
    // An event that was drawn anew with its whole path shares no step with the old one.
    const successors =
      sharing.length > 0 ? sharing : [...opened.keys()].filter(isMappable).filter(isNonInterrupting);
    return successors.map((event) =>
      tokenConflict.create({
        kind: 'REPEATED_EVENT',
        elementId: event.id,
        otherElementId: old.id,
        suggestedElementId: isMappable(event) ? event.id : '',
      }),
    );
  });
}

/** Maps each event to the target element that waits for it. The items of a loop share their events, so each appears once. */
function ownersOf(
  elements: readonly ElementPlan[],
  eventsOf: (plan: ElementPlan) => readonly CatchEvent[],
): ReadonlyMap<CatchEvent, ElementPlan['target']> {
  return new Map(elements.flatMap((plan) => eventsOf(plan).map((event) => [event, plan.target] as const)));
}

function firedUnmappedEventsOf(migration: Migration, plan: ElementPlan): readonly CatchEvent[] {
  const events = catchEventsOf(plan.source).filter(isNonInterrupting);
  if (events.length === 0 || !waitsForEvents(migration, plan.instance)) return [];
  const mapping = mapCatchEvents(migration, plan);
  return isViolation(mapping)
    ? []
    : events.filter((event) => !mapping.has(event.id) && hasFired(plan, event));
}

/** A timer has fired if it is gone, or has used some of its repetitions. A conditional event has fired if its condition is met. */
function hasFired({ context, instance }: ElementPlan, event: CatchEvent): boolean {
  const { processing, key } = context;
  // An interruption closes the subscriptions of a scope's event sub-processes, whether they have fired or not.
  if (instance.interruptingElementId !== '' && event.elementType === 'START_EVENT') return false;
  const timer = [...processing.state.timers.ofOwner(key)].find(
    ({ value }) => value.targetElementId === event.id,
  );
  if (event.eventType === 'TIMER' && timer === undefined) return true;
  const fresh = evaluateAwaited(context, event);
  if (isFailure(fresh)) return false;
  if (fresh.kind === 'condition')
    return isConditionMet(fresh.definition.condition.compiled, evaluationContextOf(processing, key));
  return (
    fresh.kind === 'timer' && timer !== undefined && timer.value.repetitions < fresh.occurrence.repetitions
  );
}

function isNonInterrupting(event: CatchEvent): boolean {
  return 'interrupting' in event && !event.interrupting;
}

function stepsBehind(process: ExecutableProcess, { id }: CatchEvent): readonly string[] {
  const node = tokenGraphOf(process)?.get(id);
  return [...closure(node === undefined ? [] : [node], 'later')].flatMap(({ stepIds }) => stepIds);
}
