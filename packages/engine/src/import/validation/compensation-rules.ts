/** Checks compensation subscriptions, which also name activity instances that have ended (spec 30 §1.2). */
import { NO_KEY, type EntryOf, type Key } from '@grevy/protocol';
import { isContainer, type Hierarchy, type Node } from './hierarchy.js';
import { keyViolation } from './source-values.js';

type Subscription = EntryOf<'COMPENSATION_SUBSCRIPTION'>;

const SUBJECT = 'The compensation subscription';

/**
 * Validates one compensation subscription.
 * @param instance the process instance of the subscription
 */
export function checkCompensation(hierarchy: Hierarchy, instance: Node, { key, value }: Subscription): void {
  const { state, environment, nodes, findings } = hierarchy;
  const { compensableActivityId, compensableActivityInstanceKey: activityKey, compensationHandlerId } = value;
  const activity = instance.process.elementsById.get(compensableActivityId);
  const compensations =
    activity !== undefined && 'compensations' in activity ? activity.compensations : undefined;
  const handlerIds =
    compensations === undefined ? [] : ['', ...compensations.map(({ handler }) => handler.id)];
  // The activity and its handler must exist in the model, unless the compensation has already been triggered. In that case, a
  // migration may have moved the instance to a version without the activity.
  if (value.throwEventInstanceKey === NO_KEY && !handlerIds.includes(compensationHandlerId)) {
    const problem = `needs an activity '${compensableActivityId}' with the handler '${compensationHandlerId}'`;
    return findings.add('model-mismatch', SUBJECT, key, problem);
  }

  const isInUse =
    nodes.has(activityKey) ||
    state.elementInstances.has(activityKey) ||
    state.compensationSubscriptions.completedActivityId(activityKey) !== undefined;
  if (isInUse || keyViolation(state, activityKey, environment.partitionId) !== undefined)
    return findings.add('inconsistent-entry', SUBJECT, key, 'names no activity instance that has ended');

  const ownNode = (elementKey: Key) => {
    const node = nodes.get(elementKey);
    return node?.entry.value.processInstanceKey === value.processInstanceKey ? node : undefined;
  };
  if (value.throwEventInstanceKey === NO_KEY) {
    if (value.compensationHandlerInstanceKey !== NO_KEY)
      findings.add('inconsistent-entry', SUBJECT, key, 'has a running handler, but no throw event');
    return;
  }
  const thrower = ownNode(value.throwEventInstanceKey);
  const type = thrower?.element.elementType;
  if (
    thrower?.element.eventType !== 'COMPENSATION' ||
    (type !== 'END_EVENT' && type !== 'INTERMEDIATE_THROW_EVENT')
  )
    return findings.add(
      'inconsistent-entry',
      SUBJECT,
      key,
      'was triggered by no throw event of its process instance',
    );
  thrower.isCompensating = true;
  const handler = ownNode(value.compensationHandlerInstanceKey);
  if (handler?.element.id !== compensationHandlerId)
    findings.add('not-at-rest', SUBJECT, key, 'has been triggered, but its handler is not running');
  else if (!hierarchy.claimName('COMPENSATION_SUBSCRIPTION', handler.entry.key, ''))
    findings.add('inconsistent-entry', SUBJECT, key, 'shares its running handler with another subscription');
}

/** Every open subscription must lead through completed scopes to a running scope of its own process instance. */
export function checkCompensationScopes({ entries, nodes, findings }: Hierarchy): void {
  const open = entries.flatMap(({ type, value }) =>
    type === 'COMPENSATION_SUBSCRIPTION' && value.value.throwEventInstanceKey === NO_KEY ? [value] : [],
  );
  const completed = new Map(open.map(({ value }) => [value.compensableActivityInstanceKey, value]));
  for (const { key, value } of open) {
    let scopeKey = value.compensableActivityScopeKey;
    const isUnambiguous =
      completed.get(value.compensableActivityInstanceKey)?.compensableActivityScopeKey === scopeKey;
    // Scopes cannot be nested deeper than the number of elements in the model. This bound ends the loop if the scopes form a
    // cycle.
    let levels = nodes.get(value.processInstanceKey)?.process.elements.length ?? 0;
    for (
      let outer = completed.get(scopeKey);
      outer !== undefined && levels > 0;
      outer = completed.get(scopeKey)
    ) {
      scopeKey = outer.compensableActivityScopeKey;
      levels -= 1;
    }
    const scope = nodes.get(scopeKey);
    if (
      !isUnambiguous ||
      scope?.entry.value.processInstanceKey !== value.processInstanceKey ||
      !isContainer(scope.element)
    )
      findings.add('inconsistent-entry', SUBJECT, key, 'lies in no scope of its process instance');
  }
}
