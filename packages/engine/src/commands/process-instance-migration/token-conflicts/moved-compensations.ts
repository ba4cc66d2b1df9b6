/**
 * Finds the completed activities that the target has moved into another scope, where a throw event would miss them (spec 30 §8.9).
 * A migration leaves each compensation subscription in the scope instance in which its activity has completed.
 */
import type { FlowNode } from '@grevy/bpmn';
import { type TokenConflictValue, tokenConflict } from '@grevy/protocol';
import type { ExecutableElement } from '../../../elements/element.js';
import type { ElementPlan } from '../element-plan.js';
import type { Migration } from '../migration.js';

/** The IDs of an element and of the drawn scopes around it, beginning with the process. */
type Path = readonly string[];

interface ThrowEvent {
  readonly id: string;
  readonly activityId: string | undefined;
  /** The scopes whose completed activities the event compensates. */
  readonly scopeIds: readonly string[];
}

export function movedCompensationsOf(
  { target }: Migration,
  elements: readonly ElementPlan[],
): readonly TokenConflictValue[] {
  const throwEvents = [...target.elementsById.values()].flatMap((element) =>
    element.elementType === 'SEQUENCE_FLOW' ? [] : throwEventOf(element),
  );
  const isDrawn = (id: string) =>
    target.elementsById.get(id)?.elementType !== 'AD_HOC_SUB_PROCESS_INNER_INSTANCE';
  // A loop leaves the same path many times, and each path is looked at once.
  const paths = new Map(elements.flatMap(subscriptionPathsOf).map((path) => [String(path), path]));
  const conflicts = new Map<string, TokenConflictValue>();
  for (const path of paths.values()) {
    const activity = target.elementsById.get(path.at(-1) ?? '');
    if (activity === undefined || activity.elementType === 'SEQUENCE_FLOW') continue;
    const [drawn, stored] = [pathOf(activity), path.filter(isDrawn)];
    const missing = throwEvents.find((event) => reaches(event, drawn) && !reaches(event, stored));
    if (missing === undefined) continue;
    const conflict = { elementId: activity.id, otherElementId: missing.id };
    conflicts.set(activity.id, tokenConflict.create({ kind: 'MOVED_COMPENSATION', ...conflict }));
  }
  return [...conflicts.values()];
}

/** Returns, for each open subscription with a handler, the scopes through which a throw event will find it after the migration. */
function subscriptionPathsOf({ target, compensations }: ElementPlan): readonly Path[] {
  const open = compensations.flatMap(({ intent, value }) =>
    intent === 'MIGRATED' && value.throwEventId === '' ? value : [],
  );
  const byInstance = new Map(open.map((value) => [value.compensableActivityInstanceKey, value]));
  // The completed iterations of a running multi-instance body have the body's ID.
  const running = pathOf(target.elementType === 'MULTI_INSTANCE_BODY' ? target.flowScope : target);
  return open
    .filter(({ compensationHandlerId }) => compensationHandlerId !== '')
    .map((subscription) => {
      const completed = new Set<string>();
      let each: typeof subscription | undefined = subscription;
      for (; each !== undefined; each = byInstance.get(each.compensableActivityScopeKey))
        completed.add(each.compensableActivityId);
      return [...running, ...[...completed].reverse()];
    });
}

function pathOf(element: ExecutableElement): Path {
  if (element.elementType === 'PROCESS') return [element.id];
  const outer = pathOf(element.flowScope);
  const isImplicit =
    element.elementType === 'AD_HOC_SUB_PROCESS_INNER_INSTANCE' ||
    element.flowScope.elementType === 'MULTI_INSTANCE_BODY';
  return isImplicit ? outer : [...outer, element.id];
}

/** A throw event directly inside an event sub-process also compensates the activities of the enclosing scope. */
function throwEventOf(element: FlowNode): readonly ThrowEvent[] {
  if (!('event' in element) || !('activityId' in element.event)) return [];
  const { id, event, flowScope } = element;
  const scopeIds = pathOf(flowScope).slice(flowScope.elementType === 'EVENT_SUB_PROCESS' ? -2 : -1);
  return [{ id, activityId: event.activityId, scopeIds }];
}

function reaches({ activityId, scopeIds }: ThrowEvent, path: Path): boolean {
  return scopeIds.some((scopeId) => {
    const childId = path.includes(scopeId) ? path[path.indexOf(scopeId) + 1] : undefined;
    return childId !== undefined && childId === (activityId ?? childId);
  });
}
