/** TIMER FIRE and RESCHEDULE: an operator triggers a waiting timer at once, or gives it another due date (ADR 221). */
import { keyToText, NO_KEY, type Key, type RecordOf } from '@grevy/protocol';
import { dueDateWithoutMissedRuns, isParked } from '../../behaviours/events/timer-cycles.js';
import { moveTimer } from '../../behaviours/events/timers.js';
import type { Processing } from '../../kernel/processing.js';
import { notFound, type Rejection } from '../../kernel/rejection.js';
import { guarded, type NeededPermission, onProcess } from '../../permissions/guarded.js';
import type { EngineState } from '../../state/engine-state.js';
import { isPausedStartTimer, type Timer } from '../../state/timers.js';
import { trigger } from './trigger.js';

/** The maximum number of timers that the rejection of an ambiguous command lists. */
const LISTED_TIMERS = 5;

/** The timers that a command matches. All of them belong to one process. */
interface MatchingTimers {
  readonly timers: readonly Timer[];
  readonly bpmnProcessId: string;
  /** The beginning of a rejection message for this command. */
  readonly expected: string;
}

/** Fires a timer at once. In a cycle this replaces the pending occurrence, and later occurrences keep their times. */
export const fireTimer = guarded<'TIMER', MatchingTimers>({
  find: (processing, command) => findTimers(processing, command, 'fire'),
  needs: toOperateTimer,
  process(processing, matching) {
    const timer = onlyTimer(processing, matching);
    if (timer === undefined) return;
    // A paused start timer may still have the due date of a skipped run, which lies in the past. That date is replaced with the
    // next regular one before the timer fires, so that the later runs of its cycle keep their times.
    const upcoming =
      isPausedStartTimer(timer) && !isParked(timer.value)
        ? dueDateWithoutMissedRuns(processing, timer.value)
        : undefined;
    const value = typeof upcoming === 'number' ? { ...timer.value, dueDate: upcoming } : timer.value;
    const triggered = trigger(processing, { ...timer, value }, Math.max(processing.now, value.dueDate));
    if (triggered !== undefined) processing.respond('TIMER', 'TRIGGERED', timer.key, triggered);
    else {
      processing.rejectAndRespond(
        'INVALID_STATE',
        `Expected to fire timer with key '${keyToText(timer.key)}', but its element cannot take the event anymore`,
      );
    }
  },
});

export const rescheduleTimer = guarded<'TIMER', MatchingTimers>({
  find: (processing, command) => findTimers(processing, command, 'reschedule'),
  needs: toOperateTimer,
  process(processing, matching, command) {
    const timer = onlyTimer(processing, matching);
    if (timer === undefined) return;
    const { key, value } = moveTimer(processing, timer, command.value.dueDate);
    processing.respond('TIMER', 'CREATED', key, value);
  },
});

function findTimers(
  processing: Processing,
  command: RecordOf<'TIMER'>,
  verb: string,
): MatchingTimers | Rejection {
  const { state } = processing;
  const expected = `Expected to ${verb} ${descriptionOf(command)}, but`;
  const owner =
    command.key === NO_KEY
      ? state.elementInstances.get(command.value.processInstanceKey)
      : state.timers.get(command.key);
  const process = owner && state.processDefinitions.get(owner.value.processDefinitionKey)?.value;
  if (process === undefined || !processing.isAuthorizedFor(process.tenantId)) return noSuchTimer(expected);
  return { timers: matchingTimers(state, command), bpmnProcessId: process.bpmnProcessId, expected };
}

function noSuchTimer(expected: string): Rejection {
  return notFound(`${expected} no such timer was found`);
}

/** Returns the permission to operate a timer. A start timer needs the permission to create instances, because it starts one. */
function toOperateTimer(matching: MatchingTimers): readonly NeededPermission[] {
  const isOfStartEvent = matching.timers[0]?.value.elementInstanceKey === NO_KEY;
  return [onProcess(isOfStartEvent ? 'CREATE_PROCESS_INSTANCE' : 'UPDATE_PROCESS_INSTANCE', matching)];
}

/**
 * Returns the matching timer if there is exactly one, and otherwise rejects the command. Permissions must be checked before this
 * call, because the rejection message lists the matching timers.
 */
function onlyTimer(processing: Processing, { timers, expected }: MatchingTimers): Timer | undefined {
  if (timers.length === 1) return timers[0];
  if (timers.length === 0) {
    processing.rejectWith(noSuchTimer(expected));
    return undefined;
  }
  const listed = timers
    .slice(0, LISTED_TIMERS)
    .map(({ key, value }) => `'${value.targetElementId}' with key ${keyToText(key)}`);
  processing.rejectAndRespond(
    'INVALID_STATE',
    `${expected} ${timers.length} timers match. Name one by its key, such as ${listed.join(', ')}`,
  );
  return undefined;
}

/**
 * Returns the timers that a command matches. Its element id may name the timer event, or the activity, gateway or scope that
 * waits for it. An empty id matches all timers of the instance.
 */
function matchingTimers(state: EngineState, { key, value }: RecordOf<'TIMER'>): readonly Timer[] {
  if (key !== NO_KEY) {
    const timer = state.timers.get(key);
    return timer === undefined ? [] : [timer];
  }
  if (state.elementInstances.get(value.processInstanceKey)?.value.bpmnElementType !== 'PROCESS') return [];
  const elementId = value.targetElementId;
  return [...timersIn(state, value.processInstanceKey)].filter(
    (timer) =>
      elementId === '' ||
      elementId === timer.value.targetElementId ||
      elementId === state.instanceOf(timer.value.elementInstanceKey).value.elementId,
  );
}

function* timersIn(state: EngineState, scopeKey: Key): Generator<Timer, void, undefined> {
  yield* state.timers.ofOwner(scopeKey);
  for (const child of state.childrenOf(scopeKey)) yield* timersIn(state, child.key);
}

function descriptionOf({ key, value }: RecordOf<'TIMER'>): string {
  if (key !== NO_KEY) return `timer with key '${keyToText(key)}'`;
  const element = value.targetElementId === '' ? '' : ` of element '${value.targetElementId}'`;
  return `the timer${element} in process instance '${keyToText(value.processInstanceKey)}'`;
}
