/** Decides what becomes of the timers of a canceled element, so that none fires more often than it would have (spec 30 §7.6). */
import type { CatchEvent, TimerDefinition } from '@grevy/bpmn';
import type { Step } from './step.js';

export function timerOf(event: CatchEvent): TimerDefinition | undefined {
  return event.elementType !== 'RECEIVE_TASK' && event.event.type === 'TIMER' ? event.event.timer : undefined;
}

/**
 * Whether the event is a non-interrupting timer that has fired for the last time. If that is unknown, or if the timer may have
 * another state than a new one, this records a reason to reject the restart.
 */
export function hasFiredForGood(step: Step, event: CatchEvent): boolean {
  const { canceled, runs, source, hasSibling } = step;
  const timer = timerOf(event);
  if (timer === undefined) return false;
  const keepsWaiting =
    (event.elementType === 'START_EVENT' || event.elementType === 'BOUNDARY_EVENT') && !event.interrupting;
  const known = canceled.timers;
  if (known !== null) return keepsWaiting && !known.some(({ elementId }) => elementId === event.id);

  // Without its timers, the history still shows when the event was last activated in the scope.
  const { key, since, scopeKey, elementId, isRestored, wasRescheduled } = canceled;
  const isStart = event.elementType === 'START_EVENT';
  const fired = isStart ? runs.of(key, event.flowScope.id) : runs.of(scopeKey, event.id);
  const hasFired = keepsWaiting && (fired?.lastActivation ?? 0) > since;
  const isAlone = isStart || (!hasSibling && (runs.of(scopeKey, elementId)?.lastCompletion ?? 0) < since);
  if (hasFired && isAlone && timer.kind !== 'cycle') return true;
  const isEndless =
    timer.kind === 'cycle' && timer.expression.kind === 'static' && !/^\s*R\d/.test(timer.expression.text);
  if (keepsWaiting && !isEndless && (hasFired || isRestored || source.isMigrated))
    refuse(step, event, 'may have fired already', 'how often it still has to fire');
  else if (wasRescheduled) refuse(step, event, 'may have been rescheduled', 'when it is due');
  return false;
}

function refuse({ findings }: Step, { id }: CatchEvent, change: string, state: string): void {
  const reason = `the history of a cancellation before version 2.0 does not show ${state}`;
  findings.refuse('INCOMPLETE_HISTORY', id, `The timer '${id}' ${change}, and ${reason}.`);
}
