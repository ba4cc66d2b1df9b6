/** The rules for a migration that do not depend on the instance's active elements (checks 2 and 4 of spec 11 §11.21.1). */
import type { ExecutableProcess } from '@grevy/bpmn';
import type { ValueOf } from '@grevy/protocol';
import { catchEventsOf } from '../../behaviours/events/event-subscriptions.js';
import { elementById, type Migration, type Violation } from './migration.js';

export function duplicateSources({
  mappingInstructions,
}: ValueOf<'PROCESS_INSTANCE_MIGRATION'>): Violation | undefined {
  const seen = new Set<string>();
  const duplicates = new Set<string>();
  for (const { sourceElementId } of mappingInstructions) {
    if (seen.has(sourceElementId)) duplicates.add(sourceElementId);
    seen.add(sourceElementId);
  }
  if (duplicates.size === 0) return undefined;
  return `the mapping instructions contain duplicate source element ids '[${[...duplicates].join(', ')}]'.`;
}

export function unknownElements({
  source,
  target,
  targetIds,
  mapsEqualIds,
}: Migration): Violation | undefined {
  const named = [...targetIds.values()].filter((id) => id !== '' || !mapsEqualIds);
  return unknownElement('source', source, [...targetIds.keys()]) ?? unknownElement('target', target, named);
}

export function unknownCatchEvent({ target, resubscribedIds }: Migration): Violation | undefined {
  if (resubscribedIds.size === 0) return undefined;
  const nodes = target.elements.filter((element) => element.elementType !== 'SEQUENCE_FLOW');
  const eventIds = new Set([target, ...nodes].flatMap(catchEventsOf).map(({ id }) => id));
  const unknown = [...resubscribedIds].find((id) => !eventIds.has(id));
  if (unknown === undefined) return undefined;
  return `the element with id '${unknown}' cannot be resubscribed. It must be a message, timer, signal or conditional catch event of the target process definition.`;
}

export function unknownJobElement({ target, recreatedJobIds }: Migration): Violation | undefined {
  const unknown = [...recreatedJobIds].find((id) => elementById(target, id) === undefined);
  if (unknown === undefined) return undefined;
  return `the job of '${unknown}' cannot be created anew. The target process definition has no element with this id.`;
}

export function unknownUserTask({ target, replacedFormIds }: Migration): Violation | undefined {
  const unknown = [...replacedFormIds].find((id) => activityById(target, id)?.elementType !== 'USER_TASK');
  if (unknown === undefined) return undefined;
  return `the form of '${unknown}' cannot be replaced. The target process definition has no user task with this id.`;
}

export function unknownNativeTask({ target, updatedTaskIds }: Migration): Violation | undefined {
  const unknown = [...updatedTaskIds].find((id) => !('task' in (activityById(target, id) ?? {})));
  if (unknown === undefined) return undefined;
  return `the task '${unknown}' cannot be updated. The target process definition has no native user task with this id. For a job-based task, create its job anew.`;
}

/** Returns the element with this id. For a multi-instance activity it returns the inner activity rather than the body. */
function activityById({ elementsById }: ExecutableProcess, id: string) {
  const element = elementsById.get(id);
  return element && 'innerActivity' in element ? element.innerActivity : element;
}

function unknownElement(
  side: 'source' | 'target',
  process: ExecutableProcess,
  elementIds: readonly string[],
): Violation | undefined {
  const unknown = elementIds.find((id) => elementById(process, id) === undefined);
  if (unknown === undefined) return undefined;
  return `mapping instructions contain a non-existing ${side} element id '${unknown}'. Elements provided in mapping instructions must exist in the ${side} process definition.`;
}
