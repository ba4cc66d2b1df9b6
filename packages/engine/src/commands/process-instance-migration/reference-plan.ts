/**
 * Migrates the element ids that an element instance stores: those of its pending triggers, of the event sub-process that has
 * interrupted it, and of a process instance's runtime instructions (spec 30 §8.2, §8.3).
 */
import type { EventSubProcess } from '@grevy/bpmn';
import type { MappingInstruction } from '@grevy/protocol';
import { isActive, isTerminating } from '../../state/element-instance.js';
import type { CatchEventMapping } from './catch-event-mapping.js';
import { CONCURRENT_COMMAND, waitsForCancelingListeners } from './concurrent-commands.js';
import {
  isOpenScope,
  isViolation,
  targetElementOf,
  targetIdOf,
  type MappedInstance,
  type Migration,
  type Violation,
} from './migration.js';

/** The renaming of one stored element id. An empty target id drops the pending event. */
type Rename = MappingInstruction;

/** Returns the stored element ids that the migration has to rename. */
export function planReferences(
  migration: Migration,
  mapped: MappedInstance,
  catchEvents: CatchEventMapping,
): readonly Rename[] | Violation {
  const { key, interruptingElementId, eventScope, value } = mapped.instance;
  const followers = [
    ...(interruptingElementId === '' ? [] : [interruptingElementId]),
    ...(migration.processing.state.runtimeInstructions.get(key)?.afterElementIds ?? []),
  ];
  const eventIds = new Set(eventScope.triggers.map(({ targetElementId }) => targetElementId));
  // The result of the element's own job is stored as a trigger under the element's ID. It is skipped here, because
  // ELEMENT_MIGRATED renames it.
  eventIds.delete(value.elementId);

  const renames: Rename[] = [];
  for (const planned of [
    ...followers.map((id) => rename(id, targetIdOf(migration, id) ?? id)),
    ...[...eventIds].map((id) => triggeredEvent(migration, mapped, catchEvents, id)),
    startEventOfProcess(migration, mapped),
    lostInterruption(migration, mapped),
  ]) {
    if (isViolation(planned)) return planned;
    if (planned !== undefined && planned.sourceElementId !== planned.targetElementId) renames.push(planned);
  }
  return renames;
}

function rename(sourceElementId: string, targetElementId: string): Rename {
  return { sourceElementId, targetElementId };
}

function triggeredEvent(
  migration: Migration,
  mapped: MappedInstance,
  catchEvents: CatchEventMapping,
  eventId: string,
): Rename | Violation {
  const { instance, source } = mapped;
  const eventSubProcess = eventSubProcessesOf(source).find(({ startEvent }) => startEvent.id === eventId);
  if (eventSubProcess !== undefined) return startOfEventSubProcess(migration, mapped, eventSubProcess);
  // An event can stay triggered but unhandled in only two places: on a gateway with an incident, and on an activity that waits
  // for a `canceling` listener. Anywhere else, such an event means that another command is still being processed, so the
  // migration is rejected.
  const isRestingGateway =
    source.elementType === 'EVENT_BASED_GATEWAY' && instance.state === 'ELEMENT_COMPLETING';
  if (!isRestingGateway && !isTerminating(instance)) return CONCURRENT_COMMAND;
  const successor = catchEvents.get(eventId);
  return successor === undefined ? notMapped(eventId) : rename(eventId, successor.id);
}

/**
 * Maps the pending trigger of an event sub-process to the target process. A trigger stays in its scope until the sub-process is
 * activated. A trigger without an activating instance therefore means one of two things: the instance was terminated, or its
 * activation command is still unprocessed (see commands/process-instance/current-value.ts).
 */
function startOfEventSubProcess(
  migration: Migration,
  { instance, target }: MappedInstance,
  { id, startEvent }: EventSubProcess,
): Rename | Violation {
  const successor = eventSubProcessesOf(target).find((each) => each.id === targetIdOf(migration, id));
  const isUnchanged = successor?.id === id && successor.startEvent.interrupting === startEvent.interrupting;
  if (!isUnchanged && isOpenScope(instance)) {
    const events = instance.eventScope.triggers.filter(
      ({ targetElementId }) => targetElementId === startEvent.id,
    );
    const activating = [...migration.processing.state.childrenOf(instance.key)].filter(
      ({ state, value }) => value.elementId === id && state === 'ELEMENT_ACTIVATING',
    );
    if (events.length > activating.length) return CONCURRENT_COMMAND;
  }
  return rename(startEvent.id, successor?.startEvent.id ?? '');
}

/**
 * An interrupted scope may be waiting for `canceling` listeners, after which it continues with the element that interrupted it.
 * Returns a violation if that element has no counterpart in the target.
 */
function lostInterruption(migration: Migration, { instance, target }: MappedInstance): Violation | undefined {
  const { interruptingElementId: id } = instance;
  if (id === '' || !isActive(instance) || !waitsForCancelingListeners(migration.processing.state, instance))
    return undefined;
  const isEndEvent = migration.source.elementsById.get(id)?.elementType === 'END_EVENT';
  const successorId = targetIdOf(migration, id);
  const hasSuccessor = isEndEvent
    ? migration.target.elementsById.get(successorId ?? id)?.elementType === 'END_EVENT'
    : eventSubProcessesOf(target).some((each) => each.id === successorId && each.startEvent.interrupting);
  return hasSuccessor
    ? undefined
    : `the element with id '${id}' has interrupted its scope, and is not mapped to an element that does the same.`;
}

function eventSubProcessesOf(element: MappedInstance['source']): readonly EventSubProcess[] {
  return 'eventSubProcesses' in element ? element.eventSubProcesses : [];
}

/** Maps the start event of a process that still waits for its start listeners, and so has not activated that event yet. */
function startEventOfProcess(
  migration: Migration,
  { instance, source }: MappedInstance,
): Rename | Violation | undefined {
  if (source.elementType !== 'PROCESS' || instance.state !== 'ELEMENT_ACTIVATING') return undefined;
  const { processing, target } = migration;
  const eventId = processing.state.processStartTriggers.of(instance.key)?.targetElementId;
  if (eventId === undefined) {
    return target.noneStartEvent === undefined
      ? `it is about to start at its none start event, and the process '${target.id}' has none.`
      : undefined;
  }
  const successorId = targetElementOf(migration, eventId)?.id ?? eventId;
  return target.startEvents.some(({ id }) => id === successorId)
    ? rename(eventId, successorId)
    : notMapped(eventId);
}

function notMapped(eventId: string): Violation {
  return `the event with id '${eventId}' has been triggered, and is not mapped to an event in the same place.`;
}
