/** Finds the completed activities that a migrated instance would not compensate as one of its two models says (spec 30 §8.9). */
import type { Compensation, ExecutableProcess } from '@grevy/bpmn';
import { type CompensationSubscriptionValue, type TokenConflictValue, tokenConflict } from '@grevy/protocol';
import { boundaryEventOf } from '../compensation-plan.js';
import type { ElementPlan } from '../element-plan.js';
import { type Migration, targetIdOf } from '../migration.js';
import type { ScopeTokens } from './scope-tokens.js';
import { stepProgress } from './step-progress.js';

/** Returns a conflict for each completed activity whose compensation the migration drops. */
export function lostCompensationsOf(
  migration: Migration,
  elements: readonly ElementPlan[],
): readonly TokenConflictValue[] {
  // A loop leaves the same subscription many times, and each handler is looked at once.
  const lost = new Map<string, CompensationSubscriptionValue>();
  for (const { intent, value } of elements.flatMap(({ compensations }) => compensations))
    if (intent === 'DELETED')
      lost.set(`${value.compensableActivityId} ${value.compensationHandlerId}`, value);
  return [...lost.values()].flatMap((subscription) => {
    const event = boundaryEventOf(migration, subscription);
    if (event === undefined) return [];
    const elementId =
      targetIdOf(migration, subscription.compensableActivityId) ?? subscription.compensableActivityId;
    const own = compensationsOf(migration.target, elementId);
    const all = [...migration.target.elementsById.keys()].flatMap((id) =>
      compensationsOf(migration.target, id),
    );
    const handlerId = targetIdOf(migration, subscription.compensationHandlerId);
    const [only, second] = own.length === 1 ? own : all.filter(({ handler }) => handler.id === handlerId);
    const suggestedElementId = second === undefined ? (only?.boundaryEvent.id ?? '') : '';
    return tokenConflict.create({
      kind: 'LOST_COMPENSATION',
      elementId,
      otherElementId: event.id,
      suggestedElementId,
    });
  });
}

/** Returns a conflict for each activity that may have completed without a compensation handler, and has one in the target. */
export function newCompensationsOf(
  migration: Migration,
  elements: readonly ElementPlan[],
  scopes: readonly ScopeTokens[],
): readonly TokenConflictValue[] {
  const { source, target } = migration;
  const hasPassed = (id: string) =>
    scopes.some(({ source: marking }) => {
      const progress = stepProgress(marking);
      return marking.graph.get(id)?.stepIds.some((step) => (progress.get(step) ?? 'pending') !== 'pending');
    });
  return [...source.elementsById.keys()].flatMap((id) => {
    const elementId = targetIdOf(migration, id) ?? '';
    const [added] = compensationsOf(target, elementId);
    if (added === undefined || compensationsOf(source, id).length > 0) return [];
    const active = elements.find((plan) => plan.source.id === id);
    // An active activity gets its subscription when it completes, but the finished items of a loop get none.
    const hasCompleted =
      active === undefined
        ? hasPassed(id)
        : active.source.elementType === 'MULTI_INSTANCE_BODY' && active.instance.completedChildren > 0;
    return hasCompleted
      ? tokenConflict.create({ kind: 'NEW_COMPENSATION', elementId, otherElementId: added.handler.id })
      : [];
  });
}

function compensationsOf({ elementsById }: ExecutableProcess, id: string): readonly Compensation[] {
  const element = elementsById.get(id);
  return element !== undefined && 'compensations' in element ? element.compensations : [];
}
