/** Predicts which timer start events a release fires at once, shifts or restarts (spec 12 §12.11.2). */
import type { ScheduleState } from '@grevy/api';
import {
  evaluateConstant,
  firstOccurrence,
  readsClusterVariables,
  timerOf,
  type Timer,
  type TimerDefinition,
} from '@grevy/bpmn';
import type { FeelRuntime } from '@grevy/feel';
import { messageOf } from '@grevy/protocol/message-of';
import type { Finding } from '../finding.js';
import type { ReadModel } from '../read-models.js';
import type { RunningServer } from './running-server.js';

export interface StartTimerFinding extends Finding {
  readonly processDefinitionId: string;
}

interface StartTimer {
  readonly processDefinitionId: string;
  readonly elementId: string;
  readonly definition: TimerDefinition;
}

export async function checkStartTimers(
  files: readonly ReadModel[],
  server: Pick<RunningServer, 'scheduleOf'>,
  runtime: FeelRuntime,
): Promise<readonly StartTimerFinding[]> {
  const findings: StartTimerFinding[] = [];
  for (const { resource } of files) {
    if (resource?.kind !== 'bpmn') continue;
    for (const { id: processDefinitionId, startEvents } of resource.processes) {
      const timers = startEvents.flatMap(({ id, event }) =>
        event.type === 'TIMER' ? { processDefinitionId, elementId: id, definition: event.timer } : [],
      );
      if (timers.length === 0) continue;
      const state = await server.scheduleOf(processDefinitionId).catch(messageOf);
      if (typeof state !== 'string' && state.checksum === Buffer.from(resource.checksum).toString('hex'))
        continue;
      for (const timer of timers) {
        const finding =
          typeof state === 'string'
            ? withoutState(timer, state, runtime)
            : changeOf(timer, state, { ...runtime, nowMs: Date.parse(state.now), zone: state.timeZone });
        if (finding) findings.push({ ...finding, processDefinitionId, elementId: timer.elementId });
      }
    }
  }
  return findings;
}

function changeOf(
  { processDefinitionId, elementId, definition }: StartTimer,
  state: ScheduleState,
  runtime: FeelRuntime,
): Finding | undefined {
  const timer = evaluate(definition, runtime);
  const next = timer && firstOccurrence(timer, runtime.nowMs, runtime.zone);
  const isPaused = state.pausedElementIds.some((id) => id === '' || id === elementId);
  if (next && next.dueDateMs <= runtime.nowMs) {
    if (isPaused) return undefined;
    const starts = `This timer was due at ${formatDate(next.dueDateMs)}, so it starts an instance at once`;
    if (state.checksum === null) return { kind: 'start-timer', message: `${starts}.` };
    const message = `The file has changed. ${starts}, even if it has run before. To prevent that, remove the event, or run "grevy schedules pause ${processDefinitionId}" before you deploy and resume afterwards.`;
    return { kind: 'immediate-start', message };
  }
  if (state.checksum === null) return undefined;
  const changed = (effect: string): Finding => ({
    kind: 'start-timer',
    message: `The file has changed, so ${effect}.`,
  });
  if (next === undefined) {
    const mayStart = definition.kind === 'date' && !isPaused;
    const finding = changed(
      `this timer is evaluated again. It depends on cluster variables, and ${mayStart ? 'starts an instance at once if its date has passed' : 'its next run may shift'}`,
    );
    return mayStart ? { ...finding, kind: 'unchecked' } : finding;
  }
  const waiting = state.timers.find((each) => each.elementId === elementId);
  const dueDate = formatDate(next.dueDateMs);
  if (waiting === undefined)
    return changed(`this timer is due at ${dueDate}. The deployed version has no such run left`);
  const [waitingMs, runs] = [
    Date.parse(waiting.dueDate),
    (count: number) => (count === -1 ? 'unlimited' : count),
  ];
  const effects = [
    waitingMs !== next.dueDateMs &&
      !isPaused &&
      `the next run of this timer shifts from ${formatDate(waitingMs)} to ${dueDate}`,
    waiting.repetitions !== next.repetitions &&
      `the remaining runs change from ${runs(waiting.repetitions)} to ${runs(next.repetitions)}`,
  ].filter(Boolean);
  return effects.length === 0 ? undefined : changed(effects.join(', and '));
}

/**
 * Reports how a release may affect a start timer when the currently deployed timer cannot be read for comparison. A cron
 * expression or a future date gives no finding, because it fires at the same times no matter when it is deployed.
 */
function withoutState({ definition }: StartTimer, cause: string, runtime: FeelRuntime): Finding | undefined {
  const timer = evaluate(definition, runtime);
  if (timer?.kind === 'cron' || (timer?.kind === 'date' && timer.dueDateMs > runtime.nowMs)) return undefined;
  const effect = timer?.kind === 'date' ? 'starts an instance at once' : 'restarts';
  return {
    kind: 'unchecked',
    message: `If the file is new or has changed, this timer ${effect}. The deployed timer could not be read. ${cause}`,
  };
}

/**
 * Evaluates a timer definition. Returns undefined if it reads cluster variables; any other failure has already rejected the file.
 */
function evaluate({ kind, expression }: TimerDefinition, runtime: FeelRuntime): Timer | undefined {
  if (readsClusterVariables(expression)) return undefined;
  const evaluation = evaluateConstant(expression, { runtime });
  const timer = evaluation.ok ? timerOf(kind, evaluation.value, expression.text, runtime.zone) : undefined;
  return timer?.ok ? timer.value : undefined;
}

function formatDate(epochMs: number): string {
  const date = new Date(epochMs);
  return Number.isNaN(date.getTime())
    ? 'a date beyond the calendar'
    : date.toISOString().replace(/\.\d+Z$/, 'Z');
}
