/**
 * Creates the timers of timer start events, and moves them to the new version when a process gets a new latest version (spec 12
 * §12.11.2).
 */
import type { ExecutableProcess, TimerDefinition, TimerOccurrence } from '@grevy/bpmn';
import type { Key, ProcessValue } from '@grevy/protocol';
import { isFailure } from '../../failure.js';
import type { Processing } from '../../kernel/processing.js';
import type { EngineState } from '../../state/engine-state.js';
import { isSameChecksum } from '../../state/process-definition.js';
import type { Timer } from '../../state/timers.js';
import { isParked } from './timer-cycles.js';
import { cancelTimer, createStartTimer, evaluateFirstOccurrence } from './timers.js';

/** Thrown if a start timer cannot be created, although its model passed validation (spec 12 §12.10). */
export class StartTimerError extends Error {
  override readonly name = 'StartTimerError';
}

interface PlannedTimer {
  readonly elementId: string;
  readonly definition: TimerDefinition;
  /** The pending timer of the previous process version, if the new version takes it over. */
  readonly kept?: Timer['value'];
}

/**
 * Plans the start timers of a process version that becomes the latest. If its file is identical to the previous version's, it
 * only takes over that version's pending timers, so that a finished timer does not fire again. Call this before the previous
 * version's timers are canceled.
 */
export function planStartTimers(
  state: EngineState,
  process: ExecutableProcess,
  checksum: Uint8Array,
  predecessor: ProcessValue | undefined,
): readonly PlannedTimer[] {
  const all = process.startEvents.flatMap(({ id, event }) =>
    event.type === 'TIMER' ? { elementId: id, definition: event.timer } : [],
  );
  if (predecessor === undefined || !isSameChecksum(checksum, predecessor.checksum)) return all;
  const waiting = new Map(
    Array.from(state.timers.ofOwner(predecessor.processDefinitionKey), ({ value }) => [
      value.targetElementId,
      value,
    ]),
  );
  return all.flatMap((timer) => {
    const kept = waiting.get(timer.elementId);
    return kept === undefined ? [] : { ...timer, kept };
  });
}

/** Drops the date timers that lie in the past, so that they do not fire when an older version becomes the latest again. */
export function withoutPastDates(
  processing: Processing,
  { processDefinitionKey }: ProcessValue,
  timers: readonly PlannedTimer[],
): readonly PlannedTimer[] {
  return timers.filter(({ definition, kept }) => {
    if (kept !== undefined || definition.kind !== 'date') return true;
    const first = evaluateFirstOccurrence(processing, definition, processDefinitionKey);
    return isFailure(first) || first.dueDateMs > processing.now;
  });
}

/**
 * Creates the planned start timers of a definition.
 * @throws StartTimerError if a timer cannot be evaluated; the caller must roll back the whole step
 */
export function createStartTimers(
  processing: Processing,
  definition: ProcessValue,
  timers: readonly PlannedTimer[],
): void {
  for (const timer of timers)
    createStartTimer(
      processing,
      definition,
      timer.elementId,
      occurrenceOf(processing, timer, definition.processDefinitionKey),
    );
}

export function cancelStartTimers(processing: Processing, processDefinitionKey: Key): void {
  for (const timer of [...processing.state.timers.ofOwner(processDefinitionKey)])
    cancelTimer(processing, timer);
}

function occurrenceOf(
  processing: Processing,
  { definition, kept }: PlannedTimer,
  scopeKey: Key,
): TimerOccurrence {
  // A timer that is blocked by an incident is not carried over from the previous version, but scheduled anew. A carried-over
  // timer would stay blocked forever, because resolving the incident looks for it only in the previous version.
  if (kept !== undefined && !isParked(kept))
    return { dueDateMs: kept.dueDate, repetitions: kept.repetitions };
  const first = evaluateFirstOccurrence(processing, definition, scopeKey);
  if (!isFailure(first)) return { ...first, repetitions: (kept ?? first).repetitions };
  throw new StartTimerError(
    `Expected to create timer for start event, but encountered the following error: ${first.message}`,
  );
}
