/**
 * Where an element instance lies in the hierarchy of scopes and called processes (spec 03 §13.1, ADR 45).
 *
 * Invariant: the paths are in records only. The state never has them, so a migration cannot leave them outdated.
 */
import {
  NO_KEY,
  VALUE_TYPES,
  type ElementPaths,
  type Key,
  type ProcessInstanceValue,
  type ValueOf,
  type ValueType,
} from '@grevy/protocol';
import { EMPTY_LIST } from '@grevy/protocol/schema';
import { MAX_ELEMENT_PATH_LENGTH } from '../limits.js';
import type { EngineState } from './engine-state.js';

/** The empty paths that handlers put into a value. The real paths are added when the event is written. */
export const NO_PATHS: ElementPaths = {
  elementInstancePath: EMPTY_LIST,
  processDefinitionPath: EMPTY_LIST,
  callingElementPath: EMPTY_LIST,
};

/** Returns an event's value for the log, with the element paths added if events of its kind have them. */
export function withElementPaths<V extends ValueType>(
  state: EngineState,
  valueType: V,
  intent: string,
  key: Key,
  value: ValueOf<V>,
): ValueOf<V> {
  const isLocated = intent === 'ELEMENT_ACTIVATING' || intent === 'ELEMENT_MIGRATED';
  if (!isLocated && valueType !== 'INCIDENT') return value;
  // TypeScript does not narrow the value by its value type.
  if (isLocated) {
    const element = value as ProcessInstanceValue;
    return VALUE_TYPES.PROCESS_INSTANCE.value.with(element, pathsOf(state, key, element)) as ValueOf<V>;
  }
  const incident = value as ValueOf<'INCIDENT'>;
  const instance = state.elementInstances.get(incident.elementInstanceKey);
  if (instance === undefined) return value;
  return VALUE_TYPES.INCIDENT.value.with(
    incident,
    pathsOf(state, instance.key, instance.value),
  ) as ValueOf<V>;
}

/** Returns a record value without its element paths, which is how the state stores it. */
export function withoutElementPaths<Value extends ElementPaths>(
  schema: { with(original: Value, changes: ElementPaths): Value },
  value: Value,
): Value {
  return value.elementInstancePath.length === 0 ? value : schema.with(value, NO_PATHS);
}

function pathsOf(state: EngineState, elementInstanceKey: Key, element: ProcessInstanceValue): ElementPaths {
  let keys = [elementInstanceKey];
  const elementInstancePath = [keys];
  const processDefinitionPath = [element.processDefinitionKey];
  const callingElementPath: number[] = [];
  for (let value = element, length = 1; length <= MAX_ELEMENT_PATH_LENGTH; length++) {
    const isProcess = value.flowScopeKey === NO_KEY;
    const outer = state.elementInstances.get(isProcess ? value.parentElementInstanceKey : value.flowScopeKey);
    if (outer === undefined) return { elementInstancePath, processDefinitionPath, callingElementPath };
    value = outer.value;
    if (isProcess) {
      const caller = state.modelElement(value);
      elementInstancePath.unshift((keys = []));
      processDefinitionPath.unshift(value.processDefinitionKey);
      callingElementPath.unshift(caller.elementType === 'CALL_ACTIVITY' ? caller.callActivityIndex : -1);
    }
    keys.unshift(outer.key);
  }
  return NO_PATHS;
}
