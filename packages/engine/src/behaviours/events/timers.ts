/** Creates, moves and cancels timers (spec 12 §12.9, §12.10, §12.11). */
import {
  firstOccurrence,
  timerOf,
  type CatchEvent,
  type Timer as TimerOfModel,
  type TimerDefinition,
  type TimerOccurrence,
} from '@grevy/bpmn';
import type { ResultType } from '@grevy/feel';
import { NO_KEY, type Key, type ValueOf } from '@grevy/protocol';
import type { ElementContext } from '../../elements/element.js';
import { Failure, invariant, isFailure } from '../../failure.js';
import type { Processing } from '../../kernel/processing.js';
import type { EngineState } from '../../state/engine-state.js';
import type { Timer } from '../../state/timers.js';
import { evaluateTo, type Evaluator } from '../variables/expressions.js';

export interface AwaitedTimer {
  readonly kind: 'timer';
  readonly event: CatchEvent;
  readonly occurrence: TimerOccurrence;
}

const RESULT_TYPES: { readonly [K in TimerDefinition['kind']]: readonly ResultType[] } = {
  duration: ['DURATION', 'PERIOD', 'STRING'],
  date: ['DATE_TIME', 'STRING'],
  cycle: ['STRING'],
};

export function evaluateAwaitedTimer(
  { processing, key, restored }: ElementContext,
  event: CatchEvent,
  definition: TimerDefinition,
): AwaitedTimer | Failure {
  const occurrence = evaluateFirstOccurrence(processing, definition, key);
  const kept = restored?.timers.find(({ elementId }) => elementId === event.id);
  if (kept === undefined) return isFailure(occurrence) ? occurrence : { kind: 'timer', event, occurrence };
  // A restart begins a duration again. It never brings a timer forward, because an operator may have postponed it.
  const keepsDueDate = definition.kind === 'date' || isFailure(occurrence);
  const dueDateMs = keepsDueDate ? kept.dueDate : Math.max(kept.dueDate, occurrence.dueDateMs);
  return { kind: 'timer', event, occurrence: { dueDateMs, repetitions: kept.repetitions } };
}

/** Computes the first occurrence of a timer that is created now. The scope of a start timer is its process definition. */
export function evaluateFirstOccurrence(
  processing: Processing,
  definition: TimerDefinition,
  scopeKey: Key,
): TimerOccurrence | Failure {
  const timer = evaluateTimer(processing, definition, scopeKey);
  return isFailure(timer) ? timer : firstOccurrence(timer, processing.now, processing.feelRuntime.zone);
}

export function evaluateTimer(
  processing: Evaluator,
  definition: TimerDefinition,
  scopeKey: Key,
): TimerOfModel | Failure {
  const evaluated = evaluateTo(processing, definition.expression, scopeKey, RESULT_TYPES[definition.kind]);
  if (isFailure(evaluated)) return evaluated;
  const timer = timerOf(definition.kind, evaluated.value, evaluated.text, processing.feelRuntime.zone);
  return timer.ok ? timer.value : new Failure('EXTRACT_VALUE_ERROR', timer.message, scopeKey);
}

export function createTimer(context: ElementContext, { event, occurrence }: AwaitedTimer): void {
  writeTimerCreated(context.processing, {
    elementInstanceKey: context.key,
    processInstanceKey: context.value.processInstanceKey,
    dueDate: occurrence.dueDateMs,
    targetElementId: event.id,
    repetitions: occurrence.repetitions,
    processDefinitionKey: context.value.processDefinitionKey,
    tenantId: context.value.tenantId,
  });
}

export function createStartTimer(
  processing: Processing,
  definition: ValueOf<'PROCESS'>,
  startEventId: string,
  occurrence: TimerOccurrence,
): void {
  writeTimerCreated(processing, {
    elementInstanceKey: NO_KEY,
    processInstanceKey: NO_KEY,
    dueDate: occurrence.dueDateMs,
    targetElementId: startEventId,
    repetitions: occurrence.repetitions,
    processDefinitionKey: definition.processDefinitionKey,
    tenantId: definition.tenantId,
  });
}

/** Replaces a timer by one with a new due date, and returns it. The key changes, so that a pending TRIGGER finds no timer. */
export function moveTimer(processing: Processing, timer: Timer, dueDate: number): Timer {
  cancelTimer(processing, timer);
  const value = { ...timer.value, dueDate };
  return processing.state.timers.table.getOrThrow(writeTimerCreated(processing, value));
}

export function cancelTimer(processing: Processing, { key, value }: Timer): void {
  processing.event('TIMER', 'CANCELED', key, value);
}

export function cancelTimers({ processing, key }: ElementContext, isOf: (eventId: string) => boolean): void {
  for (const timer of processing.state.timers.ofOwner(key)) {
    if (isOf(timer.value.targetElementId)) cancelTimer(processing, timer);
  }
}

export function writeTimerCreated(processing: Processing, value: ValueOf<'TIMER'>): Key {
  const key = processing.newEvent('TIMER', 'CREATED', value);
  processing.afterCommit({ kind: 'due-date', dueDate: value.dueDate });
  if (value.dueDate <= processing.now) processing.chains.continueAtTimer(key, processing.chain);
  return key;
}

export function timerDefinitionOf(state: EngineState, value: ValueOf<'TIMER'>): TimerDefinition {
  const element = state.processModel(value.processDefinitionKey).elementsById.get(value.targetElementId);
  const definition =
    element !== undefined && 'event' in element && element.event.type === 'TIMER' ? element.event : undefined;
  invariant(definition !== undefined, `Expected '${value.targetElementId}' to be a timer event`);
  return definition.timer;
}
