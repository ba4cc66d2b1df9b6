/**
 * Reschedules start timers when a cluster variable that they read changes (spec 12 §12.11.2). Each timer's expression is
 * evaluated just before and just after the change, and the two results are compared. Comparing with the stored due date would not
 * work, because an operator may have rescheduled the timer.
 */
import {
  firstOccurrence,
  readsClusterVariables,
  type Timer as EvaluatedTimer,
  type TimerDefinition,
} from '@grevy/bpmn';
import { decodeUtf8, type ProcessValue, SCHEDULE_PARTITION_ID, type ValueOf } from '@grevy/protocol';
import { isFailure } from '../../failure.js';
import type { Processing } from '../../kernel/processing.js';
import type { EngineState } from '../../state/engine-state.js';
import { dueDateAfterParking, isParked } from './timer-cycles.js';
import { createStartTimer, evaluateTimer, moveTimer } from './timers.js';

interface DependentStart {
  readonly process: ProcessValue;
  readonly elementId: string;
  readonly definition: TimerDefinition;
}

/**
 * Changes a cluster variable, and reschedules the start timers that depend on it.
 * @param change writes the event that changes the variable
 */
export function withStartTimers<Result>(
  processing: Processing,
  variable: ValueOf<'CLUSTER_VARIABLE'>,
  change: () => Result,
): Result {
  const starts = dependentStarts(processing.state, variable);
  const evaluate = ({ process, definition }: DependentStart) => {
    const timer = processing.expressionBudget.withShare(2 * starts.length, () =>
      evaluateTimer(processing, definition, process.processDefinitionKey),
    );
    return isFailure(timer) ? undefined : timer;
  };
  const before = starts.map(evaluate);
  const result = change();
  for (const [index, start] of starts.entries()) {
    const after = evaluate(start);
    if (after !== undefined) follow(processing, start, before[index], after);
  }
  return result;
}

function dependentStarts(
  state: EngineState,
  { scope, tenantId }: ValueOf<'CLUSTER_VARIABLE'>,
): readonly DependentStart[] {
  if (state.partitionId !== SCHEDULE_PARTITION_ID) return [];
  const keys = Array.from(state.processVersions.entries(), ([, { latestKey }]) => latestKey);
  return keys
    .sort((one, other) => one - other)
    .flatMap((key) => {
      const process = state.processDefinitions.get(key)?.value;
      if (process === undefined || (scope === 'TENANT' && process.tenantId !== tenantId)) return [];
      if (!mayHaveStartTimers(state, process)) return [];
      return state
        .processModel(key)
        .startEvents.flatMap(({ id, event }) =>
          event.type === 'TIMER' && readsClusterVariables(event.timer.expression)
            ? { process, elementId: id, definition: event.timer }
            : [],
        );
    });
}

/**
 * Whether a process definition may have start timers, determined without parsing its model. Looking at the stored timers is not
 * enough, because a timer with a fixed date is deleted once it has fired. The XML is therefore also searched for `timeDate`.
 */
function mayHaveStartTimers(
  state: EngineState,
  { processDefinitionKey: key, resource }: ProcessValue,
): boolean {
  return (
    state.processModels.has(key) ||
    state.timers.ofOwner(key).next().done !== true ||
    decodeUtf8(resource)?.includes('timeDate') !== false
  );
}

function follow(
  processing: Processing,
  { process, elementId, definition }: DependentStart,
  before: EvaluatedTimer | undefined,
  after: EvaluatedTimer,
): void {
  const { state, now } = processing;
  const waiting = [...state.timers.ofOwner(process.processDefinitionKey)].find(
    ({ value }) => value.targetElementId === elementId,
  );
  if (waiting !== undefined && isParked(waiting.value) && definition.kind === 'cycle') {
    moveTimer(processing, waiting, dueDateAfterParking(processing, after));
    return;
  }
  const dueDateMs = fixedRunOf(processing, definition, after);
  if (dueDateMs === undefined || dueDateMs === (before && fixedRunOf(processing, definition, before))) return;
  if (waiting === undefined) {
    if (definition.kind === 'date' && dueDateMs > now)
      createStartTimer(processing, process, elementId, { dueDateMs, repetitions: 1 });
  } else if (
    waiting.value.dueDate !== dueDateMs &&
    (definition.kind === 'date' || waiting.value.dueDate > now)
  ) {
    // A cycle timer that is already overdue is not rescheduled here. It fires first, and its expression is then evaluated again.
    moveTimer(processing, waiting, dueDateMs);
  }
}

/**
 * Returns the due date of a start timer's next run, if the timer's value fixes that date. It returns undefined for a repeating
 * interval without a future start time. Such an interval counts from its last run, so its scheduled run is not moved.
 */
function fixedRunOf(
  { now, feelRuntime }: Processing,
  { kind }: TimerDefinition,
  timer: EvaluatedTimer,
): number | undefined {
  if (timer.kind === 'interval' && (timer.interval.start?.epochMs ?? now) <= now) return undefined;
  const { dueDateMs } = firstOccurrence(timer, now, feelRuntime.zone);
  return kind === 'date' || dueDateMs > now ? dueDateMs : undefined;
}
