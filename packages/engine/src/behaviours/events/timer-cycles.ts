/**
 * Schedules the next occurrence of a cyclic timer that has fired (spec 12 §12.10). If the cycle cannot be evaluated, the timer is
 * "parked": it has no due date until the resulting incident is resolved.
 * A parked timer of a start event also gets a due date when a user resumes its schedule, or corrects a cluster variable that the
 * cycle reads (ADR 129).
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
 * Returns the next due date of a timer cycle that was parked, which means left without a due date. The date is one interval from
 * now, or the start of the cycle if that still lies ahead.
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
  // A parked timer has no due date, but an operator can fire it. Its cycle then continues from the current time.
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
 * Reschedules the timers of this BPMN event that have no due date because their cycle could not be evaluated. They become due one
 * interval from now. This function is called before the BPMN event completes.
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
 * Returns the keys of the entities that may own the timer of this BPMN event. For a boundary event, these are the element
 * instances in its flow scope. For the start event of an event sub-process, it is the enclosing scope. For a top-level start
 * event, it is the process definition.
 */
function possibleOwnersOf(context: ElementContext<BoundaryEvent | StartEvent>): readonly Key[] {
  const { processing, element, value } = context;
  if (element.elementType === 'BOUNDARY_EVENT')
    return [...processing.state.childrenOf(value.flowScopeKey)].map(({ key }) => key);
  const { flowScopeKey } = flowScopeOf(context).value;
  return [flowScopeKey === NO_KEY ? value.processDefinitionKey : flowScopeKey];
}
