/** Maps each catch event of an active element to its counterpart in the target process (spec 30 §8.2, §8.3). */
import type { CatchEvent } from '@grevy/bpmn';
import type { ExecutableElement } from '../../elements/element.js';
import type { MappedInstance, Migration, Violation } from './migration.js';

/** Maps the id of each source catch event to its event in the target process. Unmapped events have no entry. */
export type CatchEventMapping = ReadonlyMap<string, CatchEvent>;

export function mapCatchEvents(migration: Migration, mapped: MappedInstance): CatchEventMapping | Violation {
  const { source, target } = mapped;
  const mapping = new Map<string, CatchEvent>();
  // A receive task or intermediate catch event is its own catch event, so the element's mapping applies.
  if (target.elementType === 'RECEIVE_TASK' || target.elementType === 'INTERMEDIATE_CATCH_EVENT') {
    mapping.set(source.id, target);
  }
  const events = attachedEventsOf(source);
  const candidates = new Map(attachedEventsOf(target).map((event) => [event.id, event]));
  const sourceIds = new Map<CatchEvent, string>();

  for (const event of events) {
    const targetId = migration.targetIds.get(event.id) ?? '';
    if (targetId === '') continue;
    const successor = candidates.get(targetId);
    const violation =
      successor === undefined
        ? detached(mapped, event, targetId)
        : (changedEventType(event, successor) ?? merged(mapped, sourceIds.get(successor), event, successor));
    if (violation !== undefined) return violation;
    if (successor === undefined) continue;
    mapping.set(event.id, successor);
    sourceIds.set(successor, event.id);
  }

  // With `mapsEqualIds`, a catch event is mapped to the target's event with the same id only if that event is attached to the
  // same element and has the same type. Otherwise the target's event counts as new.
  for (const event of migration.mapsEqualIds ? events : []) {
    const successor = candidates.get(event.id);
    if (migration.targetIds.has(event.id) || successor?.eventType !== event.eventType) continue;
    if (!sourceIds.has(successor)) mapping.set(event.id, successor);
  }
  return mapping;
}

export function changedEventType(
  event: CatchEvent,
  successor: { readonly id: string; readonly eventType: string },
): Violation | undefined {
  if (event.eventType === successor.eventType) return undefined;
  return (
    `the catch event with id '${event.id}' and event type '${event.eventType}' is mapped to an element with id ` +
    `'${successor.id}' and different event type '${successor.eventType}'. ` +
    `A catch event must keep its event type. Please remove the mapping instruction.`
  );
}

/** Returns the element's catch events, including error, escalation and compensation events, which have no subscription. */
function attachedEventsOf(element: ExecutableElement): readonly CatchEvent[] {
  if (element.elementType === 'EVENT_BASED_GATEWAY') return element.catchEvents;
  return [
    ...('boundaryEvents' in element ? element.boundaryEvents : []),
    ...('compensations' in element ? element.compensations.map(({ boundaryEvent }) => boundaryEvent) : []),
    ...('eventSubProcesses' in element ? element.eventSubProcesses.map(({ startEvent }) => startEvent) : []),
  ];
}

function detached({ source, target }: MappedInstance, event: CatchEvent, targetId: string): Violation {
  return (
    `active element with id '${source.id}' is mapped to an element with id '${target.id}' and has a catch event ` +
    `with id '${event.id}' that is mapped to a catch event with id '${targetId}'. ` +
    `These mappings detach the catch event from the element in the target process. ` +
    `Catch events must stay attached to the same element instance.`
  );
}

function merged(
  { source }: MappedInstance,
  earlierId: string | undefined,
  event: CatchEvent,
  successor: CatchEvent,
): Violation | undefined {
  if (earlierId === undefined) return undefined;
  return (
    `active element with id '${source.id}' has the catch events with ids '${earlierId}' and '${event.id}' that are ` +
    `both mapped to the catch event with id '${successor.id}'. Catch events cannot be merged by a migration.`
  );
}
