/** What `camunda` is in an expression where no variable has that name (spec 30 §10, §13). */
import {
  CAMUNDA_VARIABLE,
  camundaContext,
  processInstanceContext,
  type ClusterVariableSource,
  type FeelContext,
  type Lookup,
} from '@grevy/feel';
import { keyToText, type Key, type ValueOf } from '@grevy/protocol';
import { GLOBAL } from '../state/cluster-variables.js';
import type { EngineState } from '../state/engine-state.js';

/**
 * @param scopeKey an element instance or, for a start event of a process, its definition
 * @param secrets only for input mappings that refer to some
 */
export function camundaOfScope(
  state: EngineState,
  scopeKey: Key,
  secrets?: FeelContext,
): FeelContext | undefined {
  const element = state.elementInstances.get(scopeKey)?.value;
  if (element !== undefined) {
    const processInstance = state.elementInstances.get(element.processInstanceKey)?.value ?? element;
    return camundaOf(state, element.tenantId, contextOfInstance(processInstance), secrets);
  }
  const definition = state.processDefinitions.get(scopeKey)?.value;
  return definition && camundaOf(state, definition.tenantId, undefined);
}

/** For expressions outside of a process instance, which know only their tenant. */
export function clusterVariablesOf(state: EngineState, tenantId: string): Lookup {
  return (name) => (name === CAMUNDA_VARIABLE ? camundaOf(state, tenantId, undefined) : undefined);
}

function camundaOf(
  state: EngineState,
  tenantId: string,
  processInstance: FeelContext | undefined,
  secrets?: FeelContext,
): FeelContext {
  const sourceOf = (owner: string): ClusterVariableSource => ({
    get: (name) => state.clusterVariables.get(owner, name),
    names: () => state.clusterVariables.namesOf(owner),
  });
  return camundaContext({ global: sourceOf(GLOBAL), tenant: sourceOf(tenantId), processInstance, secrets });
}

function contextOfInstance({ processInstanceKey, businessId }: ValueOf<'PROCESS_INSTANCE'>): FeelContext {
  return processInstanceContext(keyToText(processInstanceKey), businessId === '' ? null : businessId);
}
