/** TIMER TRIGGER: a timer is due (spec 12 §12.11.3). */
import { keyToText, NO_KEY, EMPTY_DOCUMENT, type ValueOf } from '@grevy/protocol';
import { isTimerOutOfTurn, noteMissedEvent } from '../../behaviours/instances/catch-up.js';
import {
  canTriggerElement,
  catchEventById,
  triggerCatchEvent,
} from '../../behaviours/events/event-triggers.js';
import { startProcess } from '../../behaviours/instances/process-starts.js';
import { repeatTimer } from '../../behaviours/events/timer-cycles.js';
import { timerDefinitionOf } from '../../behaviours/events/timers.js';
import { ELEMENTS } from '../../elements/registry.js';
import { contextOf } from '../../elements/transitions.js';
import type { Processing } from '../../kernel/processing.js';
import { isPausedStartTimer, type Timer } from '../../state/timers.js';
import type { CommandHandler } from '../handler.js';

export const triggerTimer: CommandHandler<'TIMER'> = {
  process(processing, { key }) {
    const timer = processing.state.timers.get(key);
    if (timer === undefined) {
      processing.reject(
        'NOT_FOUND',
        `Expected to trigger timer with key '${keyToText(key)}', but no such timer was found`,
      );
    } else if (isPausedStartTimer(timer)) {
      // The schedule of this timer start event was paused after the command had been written.
      processing.reject(
        'INVALID_STATE',
        `Expected to trigger timer with key '${keyToText(key)}', but its schedule is paused`,
      );
    } else if (isTimerOutOfTurn(processing.state, timer)) {
      noteMissedEvent(processing, timer.value.processInstanceKey, key);
    } else if (trigger(processing, timer, processing.now) === undefined) {
      // The timer stays in the state, and is not triggered again until its element can accept the event (ADR 266).
      processing.reject(
        'INVALID_STATE',
        `Expected to trigger a timer with key '${keyToText(key)}', but the timer is not active anymore`,
      );
    }
  },
};

/**
 * Triggers a timer, and returns the value of TRIGGERED. If the element cannot accept the event, it writes nothing and returns
 * undefined.
 * @param firedAtMs a cycle continues with its first occurrence after this time
 */
export function trigger(
  processing: Processing,
  timer: Timer,
  firedAtMs: number,
): ValueOf<'TIMER'> | undefined {
  const isStartTimer = timer.value.elementInstanceKey === NO_KEY;
  const value = isStartTimer ? startProcessByTimer(processing, timer) : triggerElement(processing, timer);
  if (value === undefined) return undefined;
  const scopeKey = isStartTimer ? value.processDefinitionKey : value.elementInstanceKey;
  repeatTimer(processing, timerDefinitionOf(processing.state, value), scopeKey, value, firedAtMs);
  return value;
}

function startProcessByTimer(processing: Processing, timer: Timer): ValueOf<'TIMER'> {
  const processInstanceKey = processing.newKey();
  const value = { ...timer.value, processInstanceKey };
  processing.event('TIMER', 'TRIGGERED', timer.key, value);
  startProcess(
    processing,
    value.processDefinitionKey,
    processInstanceKey,
    value.targetElementId,
    EMPTY_DOCUMENT,
  );
  return value;
}

function triggerElement(processing: Processing, { key, value }: Timer): ValueOf<'TIMER'> | undefined {
  const instance = processing.state.elementInstances.get(value.elementInstanceKey);
  if (instance === undefined || !canTriggerElement(processing, instance, value.targetElementId))
    return undefined;
  processing.event('TIMER', 'TRIGGERED', key, value);
  const scope = contextOf(processing, ELEMENTS, instance.key, instance.value);
  triggerCatchEvent(scope, catchEventById(scope, value.targetElementId), EMPTY_DOCUMENT);
  return value;
}
