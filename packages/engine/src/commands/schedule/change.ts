/**
 * Processes SCHEDULE PAUSE and RESUME, which pause and resume timer start events (spec 12 §12.11.6). The engine checks no
 * permission. The gateway has already checked it, using the process ID in the command.
 */
import type { ScheduleValue } from '@grevy/protocol';
import { dueDateWithoutMissedRuns, isParked } from '../../behaviours/events/timer-cycles.js';
import { cancelTimer, moveTimer } from '../../behaviours/events/timers.js';
import { isFailure } from '../../failure.js';
import type { Processing } from '../../kernel/processing.js';
import { ALL_START_TIMERS } from '../../state/paused-schedules.js';
import type { Timer } from '../../state/timers.js';
import type { CommandHandler } from '../handler.js';

/** The timer start events of a process's latest version: their IDs, the IDs of the paused ones, and their timers. */
interface Schedules {
  readonly elementIds: readonly string[];
  readonly pausedIds: readonly string[];
  readonly timers: readonly Timer[];
}

export const pauseSchedule: CommandHandler<'SCHEDULE'> = {
  process(processing, { value }) {
    const schedules = findSchedules(processing, value, 'pause');
    if (schedules === undefined) return;
    writeChange(processing, 'PAUSED', value, [...new Set([...schedules.pausedIds, value.elementId])]);
  },
};

export const resumeSchedule: CommandHandler<'SCHEDULE'> = {
  process(processing, { value }) {
    const schedules = findSchedules(processing, value, 'resume');
    if (schedules === undefined) return;
    const { elementIds, pausedIds, timers } = schedules;
    const staysPaused = (id: string) => value.elementId !== ALL_START_TIMERS && value.elementId !== id;
    const dueDates = new Map<Timer, number | undefined>();
    for (const timer of timers) {
      if (!(timer.isSuspended || isParked(timer.value)) || staysPaused(timer.value.targetElementId)) continue;
      const dueDate = dueDateWithoutMissedRuns(processing, timer.value);
      if (isFailure(dueDate)) {
        const cause = `the cycle of '${timer.value.targetElementId}' cannot be evaluated: ${dueDate.message}`;
        processing.rejectAndRespond('INVALID_STATE', `${expected('resume', value)} ${cause}`);
        return;
      }
      dueDates.set(timer, dueDate);
    }
    const pausedBefore = pausedIds.includes(ALL_START_TIMERS) ? elementIds : pausedIds;
    writeChange(processing, 'RESUMED', value, pausedBefore.filter(staysPaused));
    for (const [timer, dueDate] of dueDates) {
      if (dueDate === undefined) cancelTimer(processing, timer);
      else moveTimer(processing, timer, dueDate);
    }
  },
};

/**
 * Finds the schedules of a process. The command is rejected unless its element is a timer start event of the latest version, or
 * is still paused from an earlier version.
 */
function findSchedules(processing: Processing, value: ScheduleValue, verb: string): Schedules | undefined {
  const { state } = processing;
  const { bpmnProcessId, tenantId, elementId } = value;
  const key = state.latestProcess(bpmnProcessId, tenantId)?.value.processDefinitionKey;
  if (key === undefined || !processing.isAuthorizedFor(tenantId)) {
    processing.rejectAndRespond('NOT_FOUND', `${expected(verb, value)} no such process was found`);
    return undefined;
  }
  const elementIds = state
    .processModel(key)
    .startEvents.flatMap(({ id, event }) => (event.type === 'TIMER' ? [id] : []));
  const pausedIds = state.pausedSchedules.of(value);
  if ([...elementIds, ...pausedIds].some((id) => elementId === ALL_START_TIMERS || elementId === id))
    return { elementIds, pausedIds, timers: [...state.timers.ofOwner(key)] };
  const named = elementId === ALL_START_TIMERS ? '' : ` '${elementId}'`;
  processing.rejectAndRespond(
    'NOT_FOUND',
    `${expected(verb, value)} its latest version has no timer start event${named}`,
  );
  return undefined;
}

function writeChange(
  processing: Processing,
  intent: 'PAUSED' | 'RESUMED',
  given: ScheduleValue,
  pausedElementIds: readonly string[],
): void {
  const value = { ...given, pausedElementIds };
  processing.respond('SCHEDULE', intent, processing.newEvent('SCHEDULE', intent, value), value);
}

function expected(verb: string, { bpmnProcessId }: ScheduleValue): string {
  return `Expected to ${verb} a schedule of process '${bpmnProcessId}', but`;
}
