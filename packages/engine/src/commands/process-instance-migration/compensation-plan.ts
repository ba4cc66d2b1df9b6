/**
 * Plans the migration of the compensation subscriptions below an element instance (spec 30 §8.2). A completed activity can still
 * be compensated if its boundary event is mapped; neither the activity nor the completed scopes around it need a mapping.
 */
import type { BoundaryEvent, Compensation } from '@grevy/bpmn';
import type { CompensationSubscriptionValue, Key } from '@grevy/protocol';
import type { CompensationSubscription } from '../../state/compensation-subscriptions.js';
import { changedEventType } from './catch-event-mapping.js';
import { isViolation, targetElementOf, targetIdOf, type Migration, type Violation } from './migration.js';

export interface CompensationChange extends CompensationSubscription {
  readonly intent: 'MIGRATED' | 'DELETED';
}

export function planCompensations(
  migration: Migration,
  elementInstanceKey: Key,
): readonly CompensationChange[] | Violation {
  const subscriptions = migration.processing.state.compensationSubscriptions;
  if (subscriptions.isEmpty) return [];
  const changes = new Map<Key, CompensationChange>();
  /**
   * The completed scopes that still have a compensation subscription after the migration. It maps each scope's key to its element
   * id in the target process.
   */
  const keptScopes = new Map<Key, string>();

  for (const { key, value } of subscriptions.openIn(elementInstanceKey)) {
    const compensation = targetCompensation(migration, value);
    if (isViolation(compensation)) return compensation;
    const activityId =
      compensation?.boundaryEvent.attachedTo.id ?? keptScopes.get(value.compensableActivityInstanceKey);
    if (activityId === undefined) {
      changes.set(key, { intent: 'DELETED', key, value });
      continue;
    }
    keptScopes.set(value.compensableActivityScopeKey, scopeIdOf(migration, value, activityId));
    const handlerId = compensation?.handler.id ?? '';
    changes.set(
      key,
      migrated(migration, key, {
        ...value,
        compensableActivityId: activityId,
        compensationHandlerId: handlerId,
      }),
    );
  }

  // Migrate the compensation subscriptions that this throw event has already triggered. Their handlers are running, so the
  // migration's mapping instructions give their new element IDs.
  const inTarget = (id: string) => targetIdOf(migration, id) ?? id;
  for (const { key, value } of subscriptions.takenBy(elementInstanceKey)) {
    changes.set(
      key,
      migrated(migration, key, {
        ...value,
        compensableActivityId: inTarget(value.compensableActivityId),
        compensationHandlerId: inTarget(value.compensationHandlerId),
        throwEventId: inTarget(value.throwEventId),
      }),
    );
  }
  return [...changes.values()];
}

function migrated(
  { targetDefinition }: Migration,
  key: Key,
  value: CompensationSubscriptionValue,
): CompensationChange {
  return {
    intent: 'MIGRATED',
    key,
    value: { ...value, processDefinitionKey: targetDefinition.processDefinitionKey },
  };
}

/**
 * Returns the compensation (boundary event and handler) of the target process to which a compensation subscription migrates.
 * Returns undefined if the subscription is for a scope without a handler, or if its boundary event is not mapped.
 */
function targetCompensation(
  migration: Migration,
  subscription: CompensationSubscriptionValue,
): Compensation | Violation | undefined {
  const event = boundaryEventOf(migration, subscription);
  const target = event && targetElementOf(migration, event.id);
  if (event === undefined || target === undefined) return undefined;
  const compensations = target.elementType === 'BOUNDARY_EVENT' ? target.attachedTo.compensations : [];
  const compensation = compensations.find(({ boundaryEvent }) => boundaryEvent === target);
  if (compensation !== undefined || !migration.targetIds.has(event.id)) return compensation;
  return (
    changedEventType(event, target) ??
    `the compensation boundary event with id '${event.id}' is mapped to an element with id '${target.id}' that is no boundary event.`
  );
}

export function boundaryEventOf(
  { source }: Migration,
  subscription: CompensationSubscriptionValue,
): BoundaryEvent | undefined {
  const activity = source.elementsById.get(subscription.compensableActivityId);
  const compensations = activity !== undefined && 'compensations' in activity ? activity.compensations : [];
  return compensations.find(({ handler }) => handler.id === subscription.compensationHandlerId)
    ?.boundaryEvent;
}

/**
 * Returns the element ID, in the target process, of the scope in which an activity completed. For an iteration of a
 * multi-instance activity, that scope is the multi-instance body, which has the activity's ID.
 */
function scopeIdOf(
  { processing, target }: Migration,
  subscription: CompensationSubscriptionValue,
  activityId: string,
): string {
  const { compensableActivityScopeKey, compensableActivityId } = subscription;
  const scopeId = processing.state.compensationSubscriptions.completedActivityId(compensableActivityScopeKey);
  if (scopeId === compensableActivityId) return activityId;
  return target.elementsById.get(activityId)?.flowScope.id ?? activityId;
}
