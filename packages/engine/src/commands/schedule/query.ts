/** SCHEDULE QUERY: the next runs of start timers. Only the partition has their time zone and the cluster variables that a cycle may read. */
import { bytesToHex } from '@noble/hashes/utils.js';
import { formatInZone, formatZone, nextOccurrence, zoneOfTimer, type Timer as Cycle } from '@grevy/bpmn';
import { NO_KEY, PARKED_MS, type Key, type ScheduleEntry, type ScheduleValue } from '@grevy/protocol';
import type { Evaluator } from '../../behaviours/variables/expressions.js';
import { evaluateTimer, timerDefinitionOf } from '../../behaviours/events/timers.js';
import { isFailure } from '../../failure.js';
import { ExpressionBudget } from '../../kernel/expression-budget.js';
import { LoopCaches } from '../../kernel/loop-caches.js';
import { ENGINE_FUNCTIONS, type Processing } from '../../kernel/processing.js';
import { LISTED_RUNS, SCHEDULES_PER_PAGE } from '../../limits.js';
import type { EngineState } from '../../state/engine-state.js';
import type { Timer } from '../../state/timers.js';

export function querySchedules(
  { state, environment }: Pick<Processing, 'state' | 'environment'>,
  query: ScheduleValue,
  nowMs: number,
): ScheduleValue {
  if (query.bpmnProcessId !== '')
    return { ...withStateOfProcess(state, query), nowMs, timeZone: environment.zone };
  const expressionBudget = new ExpressionBudget(
    environment.limits,
    () => undefined,
    state.tables.progress.report,
  );
  // `random` returns a constant, because a query must not advance the engine's random generator and so change the results of
  // later commands.
  const feelRuntime = { nowMs, zone: environment.zone, random: () => 0, functions: ENGINE_FUNCTIONS };
  const evaluator = { state, feelRuntime, expressionBudget, loopCaches: new LoopCaches() };
  const entries: ScheduleEntry[] = [];
  for (const key of definitionKeysOf(state, query)) {
    for (const timer of state.timers.ofOwner(key)) entries.push(entryOf(evaluator, timer));
    if (entries.length >= SCHEDULES_PER_PAGE || expressionBudget.isSpent)
      return { ...query, entries, cursorKey: key };
  }
  return { ...query, entries, cursorKey: NO_KEY };
}

function withStateOfProcess(state: EngineState, query: ScheduleValue): ScheduleValue {
  const latest = state.latestProcess(query.bpmnProcessId, query.tenantId)?.value;
  if (latest === undefined) return query;
  return {
    ...query,
    pausedElementIds: state.pausedSchedules.of(query),
    timers: Array.from(state.timers.ofOwner(latest.processDefinitionKey), ({ value }) => value),
    checksum: bytesToHex(latest.checksum),
  };
}

function definitionKeysOf(
  state: EngineState,
  { processDefinitionKey, cursorKey }: ScheduleValue,
): readonly Key[] {
  const keys =
    processDefinitionKey === NO_KEY
      ? Array.from(state.processVersions.entries(), ([, { latestKey }]) => latestKey)
      : [processDefinitionKey];
  return keys.filter((key) => key > cursorKey && state.processDefinitions.has(key)).sort((a, b) => a - b);
}

function entryOf(evaluator: Evaluator, { key, value, isSuspended }: Timer): ScheduleEntry {
  const { state, feelRuntime } = evaluator;
  const { tenantId, processDefinitionKey } = value;
  const definition = timerDefinitionOf(state, value);
  const evaluated =
    definition.kind === 'cycle' ? evaluateTimer(evaluator, definition, processDefinitionKey) : undefined;
  const cycle = isFailure(evaluated) ? undefined : evaluated;
  const zone = zoneOfTimer(cycle, feelRuntime.zone);
  return {
    tenantId,
    bpmnProcessId: state.processDefinitions.getOrThrow(processDefinitionKey).value.bpmnProcessId,
    processDefinitionKey,
    elementId: value.targetElementId,
    timerKey: key,
    paused: isSuspended,
    timeZone: formatZone(zone),
    nextRuns: isSuspended ? [] : nextRuns(value, cycle, evaluator).map((dueMs) => formatInZone(dueMs, zone)),
  };
}

/**
 * Lists the next due dates of a timer. If its cycle expression cannot be evaluated, only the current due date is listed. The list
 * is empty for a parked timer, whose due date is set so far away that it never fires.
 */
function nextRuns(
  { dueDate, repetitions }: Timer['value'],
  cycle: Cycle | undefined,
  { feelRuntime }: Evaluator,
): readonly number[] {
  const runs: number[] = [];
  let run = { dueDateMs: dueDate, repetitions };
  while (Math.abs(run.dueDateMs) < PARKED_MS) {
    runs.push(run.dueDateMs);
    const repeats = run.repetitions === -1 || run.repetitions > 1;
    if (cycle === undefined || !repeats || runs.length === LISTED_RUNS) break;
    run = nextOccurrence(cycle, run, Math.max(run.dueDateMs, feelRuntime.nowMs), feelRuntime.zone);
  }
  return runs;
}
