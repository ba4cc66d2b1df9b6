/** The fields that locate an element instance in the hierarchy of scopes and called processes (spec 03 §13.1). */
import type { ValueOfFields, Words } from '../schema/description.js';
import { SINCE_HARDENING, type Since } from '../schema/since.js';

const SINCE: Since = { ...SINCE_HARDENING, isUncounted: true };

/** Describes the three fields that give an element's path. Each path begins at the root process instance. */
export function elementPathFields(field: Words) {
  return {
    /**
     * One list of keys for each process instance in the call hierarchy: the instance, the enclosing scopes, and finally the call
     * activity or the element itself.
     */
    elementInstancePath: field.keyLists(SINCE),
    processDefinitionPath: field.keys(SINCE),
    /** For each call activity on the path, the index of its ID in the sorted IDs of all call activities in its BPMN file. */
    callingElementPath: field.ints(SINCE),
  };
}
export type ElementPaths = ValueOfFields<ReturnType<typeof elementPathFields>>;
