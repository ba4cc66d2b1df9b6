/** PROCESS_INSTANCE_BUSINESS_ID ASSIGNED: gives a running process instance its business id (spec 36 §6). */
import type { Applier } from './applier.js';

export const businessIdAssigned: Applier<'PROCESS_INSTANCE_BUSINESS_ID'> = (state, key, assigned) => {
  const instance = state.instanceOf(assigned.processInstanceKey);
  const value = { ...instance.value, businessId: assigned.businessId, businessIdAssignmentKey: key };
  state.elementInstances.put(instance.key, { ...instance, value });
  state.businessIds.put(instance.key, assigned);
};
