/** The fields that locate an element instance in the hierarchy of scopes and called processes (spec 03 §13.1). */
import type { ValueOfFields, Words } from '../schema/description.js';
import { SINCE_HARDENING, type Since } from '../schema/since.js';

const SINCE: Since = { ...SINCE_HARDENING, isUncounted: true };

/** Each list begins with the root process instance. */
export function elementPathFields(field: Words) {
  return {
    /** For each process instance: its key, the keys of the enclosing scopes, and that of the call activity or the element. */
    elementInstancePath: field.keyLists(SINCE),
    processDefinitionPath: field.keys(SINCE),
    /** For each call activity: the position of its id among the sorted ids of all call activities of its file. */
    callingElementPath: field.ints(SINCE),
  };
}
export type ElementPaths = ValueOfFields<ReturnType<typeof elementPathFields>>;
