/**
 * Applies PROCESS_INSTANCE_MODIFICATION MODIFIED (spec 11 §11.16.2). For each element to activate, it clears the interruption of
 * the enclosing scopes, and counts the token that is on its way to the element.
 */
import type { Key, ValueOf } from '@grevy/protocol';
import type { EngineState } from '../state/engine-state.js';
import { placeToken } from '../state/token-positions.js';
import type { Applier } from './applier.js';

export const processInstanceModified: Applier<'PROCESS_INSTANCE_MODIFICATION'> = (state, _key, value) => {
  for (const { elementId, ancestorScopeKeys } of value.activateInstructions) {
    for (const scopeKey of ancestorScopeKeys) clearInterruption(state, scopeKey);
    placeTokenAt(state, value, elementId, ancestorScopeKeys);
  }
};

function clearInterruption(state: EngineState, scopeKey: Key): void {
  const scope = state.elementInstances.get(scopeKey);
  if (scope !== undefined) state.elementInstances.put(scopeKey, { ...scope, interruptingElementId: '' });
}

function placeTokenAt(
  state: EngineState,
  { processInstanceKey }: ValueOf<'PROCESS_INSTANCE_MODIFICATION'>,
  elementId: string,
  ancestorScopeKeys: readonly Key[],
): void {
  const processInstance = state.elementInstances.get(processInstanceKey);
  if (processInstance === undefined) return;
  const process = state.processModel(processInstance.value.processDefinitionKey);
  const element = process.elementsById.get(elementId);
  if (element === undefined || element.elementType === 'SEQUENCE_FLOW') return;
  // The innermost scope has the highest key, because it was created after the scopes around it.
  const innermost = ancestorScopeKeys.reduce(
    (highest, key) => (key > highest ? key : highest),
    processInstanceKey,
  );
  const scope = state.elementInstances.get(innermost);
  if (scope !== undefined) placeToken(state, scope, element);
}
