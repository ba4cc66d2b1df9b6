/**
 * Determines the timers of an element instance or a definition. Their due dates are given by the user, read from the wait states
 * of Camunda 8.10, or derived from the model.
 */
import {
  type CatchEvent,
  type ExecutableProcess,
  firstOccurrence,
  nextOccurrence,
  type Timer,
  type TimerDefinition,
  type TimerOccurrence,
  timerOf,
} from '@grevy/bpmn';
import { type EntryOf, type Key, NO_KEY, type ValueOf } from '@grevy/protocol';
import type { Finding } from '../../bundle/bundle-item.js';
import { finding } from '../findings.js';
import { putEntry } from '../running-instances.js';
import { type DueDates, timerName } from './due-dates.js';
import { reportMigratedEvent } from './past-repairs.js';
import type { Derivation, SearchedElement } from './searched-element.js';

/** The assumed time zone of the source's brokers. No search shows it, and UTC is the default of Camunda's container images. */
const ZONE = 'UTC';

type Occurrence = TimerOccurrence | 'none';

export async function addTimers(
  searched: SearchedElement,
  events: readonly CatchEvent[],
  derivation: Derivation,
): Promise<void> {
  const { running, value, startedMs } = searched;
  const timerEvents = events.filter((event) => definitionOf(event) !== undefined);
  const reported = reportedOccurrences(searched);
  const derived = new Map<CatchEvent, Occurrence | undefined>();
  for (const event of timerEvents) derived.set(event, await derivedOccurrence(searched, event, derivation));
  // The source system reports due dates without saying which timer event each belongs to. First, each reported date is matched to
  // the event for which the model yields the same date. The remaining dates belong to the remaining events.
  const confirmed = timerEvents.filter((event) => takeEqual(reported, derived.get(event)));
  const open = timerEvents.filter((event) => !confirmed.includes(event));
  const waiting = open.length === 1 ? open : open.filter((event) => derived.get(event) !== 'none');
  for (const event of timerEvents) {
    const name = timerName(running.key, event.id);
    const guess = derived.get(event);
    const given = derivation.dueDates.of(running.key, event.id, repetitionsOf(event, guess));
    const isReported = waiting.length === 1 && waiting[0] === event && reported.length === 1;
    const exact = given ?? (isReported ? reported[0] : undefined);
    const occurrence = exact ?? guess;
    if (occurrence === undefined) {
      derivation.report(
        'unknown-due-date',
        `The timer "${name}" has an expression, and searches do not show its due date.`,
      );
      continue;
    }
    const isFromModel = exact === undefined && !confirmed.includes(event);
    if (isFromModel && definitionOf(event)?.kind === 'date')
      await reportMigratedEvent(searched, event, derivation);
    else if (isFromModel)
      derivation.report(
        'derived-timer',
        `The timer "${name}" is derived from the start of its element: ${formatOccurrence(occurrence)}.`,
      );
    if (occurrence === 'none') continue;
    const entry = timerEntry(derivation.newKey(running.key), event, occurrence, {
      ...value,
      elementInstanceKey: running.key,
    });
    putEntry(running, { type: 'TIMER', value: { ...entry, createdMs: startedMs } });
  }
}

function reportedOccurrences({ waitStates }: SearchedElement): TimerOccurrence[] {
  return waitStates.flatMap(({ details }) => {
    const { waitStateType, dueDate, repetitions } = details as Readonly<Record<string, unknown>>;
    const dueDateMs = typeof dueDate === 'string' ? Date.parse(dueDate) : dueDate;
    if (waitStateType !== 'TIMER' || typeof dueDateMs !== 'number' || Number.isNaN(dueDateMs)) return [];
    return [{ dueDateMs, repetitions: typeof repetitions === 'number' ? repetitions : 1 }];
  });
}

function takeEqual(occurrences: TimerOccurrence[], wanted: Occurrence | undefined): boolean {
  if (typeof wanted !== 'object') return false;
  const index = occurrences.findIndex(
    (each) => each.dueDateMs === wanted.dueDateMs && each.repetitions === wanted.repetitions,
  );
  return index >= 0 && occurrences.splice(index, 1).length > 0;
}

/**
 * Derives a timer's next occurrence from the model. A non-interrupting timer may have fired already. Its past firings are found
 * from the element instances that they have started.
 */
async function derivedOccurrence(
  { startedMs, keyText }: SearchedElement,
  event: CatchEvent,
  { history }: Derivation,
): Promise<Occurrence | undefined> {
  const timer = constantTimerOf(event);
  if (timer === undefined) return undefined;
  let occurrence = firstOccurrence(timer, startedMs, ZONE);
  if (!('interrupting' in event) || event.interrupting) return occurrence;
  const isStart = event.elementType === 'START_EVENT';
  const past = await (isStart ? history.childrenOf(keyText) : history.elements());
  for (const { elementId, startDate } of past) {
    const firedMs = Date.parse(startDate);
    if (
      elementId !== (isStart ? event.flowScope.id : event.id) ||
      firedMs < Math.max(startedMs, occurrence.dueDateMs)
    )
      continue;
    if (occurrence.repetitions !== -1 && occurrence.repetitions <= 1) return 'none';
    occurrence = nextOccurrence(timer, occurrence, firedMs, ZONE);
  }
  return occurrence;
}

export interface StartTimerContext {
  readonly nowMs: number;
  readonly dueDates: DueDates;
  readonly findings: Finding[];
  newKey(partitionOf: Key): Key;
}

/** Returns a definition's start timers. Searches show neither its deployment time nor past firings, so a cycle starts again. */
export function startTimersOf(
  definition: ValueOf<'PROCESS'>,
  model: ExecutableProcess,
  { nowMs, dueDates, findings, newKey }: StartTimerContext,
): readonly EntryOf<'TIMER'>[] {
  const key = definition.processDefinitionKey;
  return model.startEvents.flatMap((event) => {
    if (definitionOf(event) === undefined) return [];
    const timer = constantTimerOf(event);
    const first = timer && firstOccurrence(timer, nowMs, ZONE);
    const guess =
      first === undefined || (timer?.kind === 'date' && first.dueDateMs <= nowMs) ? 'none' : first;
    const given = dueDates.of(key, event.id, repetitionsOf(event, first));
    if (given === undefined && timer?.kind !== 'date') {
      const reason = `Searches do not show when the timer "${timerName(key, event.id)}" starts '${model.id}' next: ${formatOccurrence(guess)}.`;
      findings.push(finding('derived-start-timer', reason));
    }
    const occurrence = given ?? guess;
    if (occurrence === 'none') return [];
    return [
      timerEntry(newKey(key), event, occurrence, {
        ...definition,
        elementInstanceKey: NO_KEY,
        processInstanceKey: NO_KEY,
      }),
    ];
  });
}

function timerEntry(
  key: Key,
  event: CatchEvent,
  { dueDateMs: dueDate, repetitions }: TimerOccurrence,
  owner: Pick<
    ValueOf<'TIMER'>,
    'elementInstanceKey' | 'processInstanceKey' | 'processDefinitionKey' | 'tenantId'
  >,
): EntryOf<'TIMER'> {
  const { elementInstanceKey, processInstanceKey, processDefinitionKey, tenantId } = owner;
  const value = {
    elementInstanceKey,
    processInstanceKey,
    dueDate,
    targetElementId: event.id,
    repetitions,
    processDefinitionKey,
    tenantId,
  };
  return { key, createdMs: 0, value };
}

function definitionOf(event: CatchEvent): TimerDefinition | undefined {
  return 'event' in event && event.event.type === 'TIMER' ? event.event.timer : undefined;
}

function constantTimerOf(event: CatchEvent): Timer | undefined {
  const definition = definitionOf(event);
  if (definition?.expression.kind !== 'static') return undefined;
  const { value, text } = definition.expression;
  const timer = timerOf(definition.kind, value, text, ZONE);
  return timer.ok ? timer.value : undefined;
}

/**
 * Returns a timer's remaining repetitions. If they are unknown for a cycle, it returns -1, so that the timer repeats until its
 * element ends.
 */
function repetitionsOf(event: CatchEvent, derived: Occurrence | undefined): number {
  if (typeof derived === 'object') return derived.repetitions;
  return definitionOf(event)?.kind === 'cycle' && derived === undefined ? -1 : 1;
}

function formatOccurrence(occurrence: Occurrence): string {
  return occurrence === 'none'
    ? 'it will not fire any more'
    : `it will fire at ${new Date(occurrence.dueDateMs).toISOString()}`;
}
