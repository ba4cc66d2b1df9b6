/** CONDITIONAL_SUBSCRIPTION events (spec 30 §3.2). */
import { NO_KEY, type Key } from '@grevy/protocol';
import { copyOf } from '../state/element-instance.js';
import type { Applier } from './applier.js';

/** Applies CREATED and MIGRATED, which both store the whole subscription. */
export const conditionalSubscriptionSet: Applier<'CONDITIONAL_SUBSCRIPTION'> = (state, key, value) => {
  const scopeKeys: Key[] = [];
  let scopeKey = value.scopeKey === NO_KEY ? undefined : value.scopeKey;
  for (; scopeKey !== undefined; scopeKey = state.parentScopeOf(scopeKey)) scopeKeys.push(scopeKey);
  state.conditionalSubscriptions.table.put(key, { key, value, scopeKeys });
};

export const conditionalSubscriptionTriggered: Applier<'CONDITIONAL_SUBSCRIPTION'> = (state, key, value) => {
  if (value.interrupting) state.conditionalSubscriptions.table.delete(key);
  const processInstance = copyOf(state.instanceOf(value.processInstanceKey));
  processInstance.conditionalTriggers += 1;
  state.elementInstances.put(processInstance.key, processInstance);
};

export const conditionalSubscriptionDeleted: Applier<'CONDITIONAL_SUBSCRIPTION'> = (state, key) => {
  state.conditionalSubscriptions.table.delete(key);
};
