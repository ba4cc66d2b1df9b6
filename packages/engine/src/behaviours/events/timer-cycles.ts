/**
 * Schedules the next occurrence of a cyclic timer that has fired (spec 12 §12.10). If the cycle cannot be evaluated, the timer is
 * parked: it stays unscheduled until the resulting incident is resolved.
 * A parked start timer is also scheduled again when the cluster variable that its cycle reads is corrected, or when its schedule
 * is resumed (ADR 129).
 */
import {
  dueDateAfterPause,
  firstOccurrence,
  nextOccurrence,
  type BoundaryEvent,
  type StartEvent,
  type Timer as EvaluatedTimer,
  type TimerDefinition,
} from '@grevy/bpmn';
import { NO_KEY, PARKED_MS, type Key, type ValueOf } from '@grevy/protocol';
import type { ElementContext } from '../../elements/element.js';
import { flowScopeOf } from '../../elements/transitions.js';
import { Failure, isFailure } from '../../failure.js';
import type { Processing } from '../../kernel/processing.js';
import { evaluateTimer, moveTimer, timerDefinitionOf, writeTimerCreated } from './timers.js';

export function isParked({ dueDate }: ValueOf<'TIMER'>): boolean {
  return dueDate === PARKED_MS;
}

/**
 * Returns the due date of a timer that is no longer parked: one interval from now, or the start of the cycle if it is yet to
 * begin.
 */
export function dueDateAfterParking(
  { now, feelRuntime: { zone } }: Processing,
  timer: EvaluatedTimer,
): number {
  const beginsLater = timer.kind === 'interval' && (timer.interval.start?.epochMs ?? now) > now;
  const next = beginsLater
    ? firstOccurrence(timer, now, zone)
    : nextOccurrence(timer, { dueDateMs: now, repetitions: -1 }, now, zone);
  return next.dueDateMs;
}

/** Creates the next timer of a cycle after `fired`. `scopeKey` is the timer's element instance or process definition. */
export function repeatTimer(
  processing: Processing,
  definition: TimerDefinition,
  scopeKey: Key,
  fired: ValueOf<'TIMER'>,
  firedAtMs: number,
): void {
  if (fired.repetitions !== -1 && fired.repetitions <= 1) return;
  // After a migration, a repeating timer may belong to an event that has no cycle in the new version. It is then not repeated.
  if (definition.kind !== 'cycle') return;
  const timer = evaluateTimer(processing, definition, scopeKey);
  if (isFailure(timer)) {
    const repetitions = fired.repetitions === -1 ? -1 : fired.repetitions - 1;
    writeTimerCreated(processing, { ...fired, dueDate: PARKED_MS, repetitions });
    return;
  }
  // An operator may fire a parked timer, whose cycle then continues from now.
  const [dueDateMs, afterMs] = isParked(fired)
    ? [processing.now, processing.now]
    : [fired.dueDate, firedAtMs];
  const last = { dueDateMs, repetitions: fired.repetitions };
  const next = nextOccurrence(timer, last, afterMs, processing.feelRuntime.zone);
  writeTimerCreated(processing, { ...fired, dueDate: next.dueDateMs, repetitions: next.repetitions });
}

/**
 * Returns the next due date of a start timer that was paused, or left unscheduled because its cycle could not be evaluated.
 * Missed runs are skipped. Returns undefined if its only run was missed.
 */
export function dueDateWithoutMissedRuns(
  processing: Processing,
  paused: ValueOf<'TIMER'>,
): number | Failure | undefined {
  const { state, now, feelRuntime } = processing;
  const definition = timerDefinitionOf(state, paused);
  if (isParked(paused) && definition.kind === 'cycle') {
    const timer = evaluateTimer(processing, definition, paused.processDefinitionKey);
    return isFailure(timer) ? timer : dueDateAfterParking(processing, timer);
  }
  if (paused.dueDate > now) return paused.dueDate;
  if (definition.kind !== 'cycle' || paused.repetitions === 0) return undefined;
  const timer = evaluateTimer(processing, definition, paused.processDefinitionKey);
  return isFailure(timer) ? timer : dueDateAfterPause(timer, paused.dueDate, now, feelRuntime.zone);
}

/**
 * Reschedules the event's timers that were left unscheduled because their cycle could not be evaluated. They become due one
 * interval from now. It is called before the event completes.
 */
export function scheduleParkedTimers(
  context: ElementContext<BoundaryEvent | StartEvent>,
): Failure | undefined {
  const { processing, element, value } = context;
  if (element.event.type !== 'TIMER') return undefined;
  const definition = element.event.timer;
  if (definition.kind !== 'cycle' || definition.expression.kind === 'static') return undefined;
  for (const ownerKey of possibleOwnersOf(context)) {
    const parked = [...processing.state.timers.ofOwner(ownerKey)].find(
      ({ value: { dueDate, targetElementId, processInstanceKey } }) =>
        dueDate === PARKED_MS &&
        targetElementId === element.id &&
        processInstanceKey === value.processInstanceKey,
    );
    if (parked === undefined) continue;
    const timer = evaluateTimer(processing, definition, ownerKey);
    if (isFailure(timer)) {
      return new Failure(
        'EXTRACT_VALUE_ERROR',
        `Expected to reschedule repeating timer for element with id '${element.id}', but an error occurred: ${timer.message}`,
      );
    }
    moveTimer(processing, parked, dueDateAfterParking(processing, timer));
  }
  return undefined;
}

/**
 * Returns the keys of the entities that may own this event's timer. For a boundary event, these are the element instances in its
 * flow scope. For a start event, it is the scope around its event sub-process, or else the process definition.
 */
function possibleOwnersOf(context: ElementContext<BoundaryEvent | StartEvent>): readonly Key[] {
  const { processing, element, value } = context;
  if (element.elementType === 'BOUNDARY_EVENT')
    return [...processing.state.childrenOf(value.flowScopeKey)].map(({ key }) => key);
  const { flowScopeKey } = flowScopeOf(context).value;
  return [flowScopeKey === NO_KEY ? value.processDefinitionKey : flowScopeKey];
}
