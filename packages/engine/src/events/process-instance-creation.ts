/**
 * PROCESS_INSTANCE_CREATION CREATED: reserves the instance's business id (spec 30 §7.2), and counts a token for each start
 * instruction (spec 10 §3.3).
 */
import type { Key } from '@grevy/protocol';
import type { ElementInstance } from '../state/element-instance.js';
import type { EngineState } from '../state/engine-state.js';
import { placeToken } from '../state/token-positions.js';
import type { Applier } from './applier.js';

export const processInstanceCreated: Applier<'PROCESS_INSTANCE_CREATION'> = (state, _key, value) => {
  if (value.businessId !== '') state.businessIds.put(value.processInstanceKey, value);
  if (value.runtimeInstructions.length > 0) {
    const afterElementIds = value.runtimeInstructions.map(({ afterElementId }) => afterElementId);
    state.runtimeInstructions.insert(value.processInstanceKey, { afterElementIds, isInterrupted: false });
  }
  const taken = new Set<Key>();
  for (const { elementId } of value.startInstructions) {
    const element = state.processModel(value.processDefinitionKey).elementsById.get(elementId);
    if (element === undefined || element.elementType === 'SEQUENCE_FLOW') continue;
    const scope = findScope(state, value.processInstanceKey, element.flowScope.id, taken);
    if (scope === undefined) continue;
    if (isAdHocInnerInstance(scope)) taken.add(scope.key);
    placeToken(state, scope, element);
  }
};

/**
 * Finds the instance of the scope `scopeId` in a newly created process instance. There is normally only one. An ad-hoc
 * sub-process may have several inner instances, so the first one that is not in `taken` is returned.
 */
function findScope(
  state: EngineState,
  rootKey: Key,
  scopeId: string,
  taken: ReadonlySet<Key>,
): ElementInstance | undefined {
  const root = state.elementInstances.get(rootKey);
  if (root === undefined || taken.has(rootKey)) return undefined;
  if (root.value.elementId === scopeId)
    return isAdHocInnerInstance(root) && root.childCount > 0 ? undefined : root;
  for (const child of state.childrenOf(rootKey)) {
    const scope = findScope(state, child.key, scopeId, taken);
    if (scope !== undefined) return scope;
  }
  return undefined;
}

function isAdHocInnerInstance({ value }: ElementInstance): boolean {
  return value.bpmnElementType === 'AD_HOC_SUB_PROCESS_INNER_INSTANCE';
}
