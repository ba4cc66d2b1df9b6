/** Provides the `camunda` context to expressions in which no variable has that name (spec 30 §10, §13). */
import {
  CAMUNDA_VARIABLE,
  camundaContext,
  processInstanceContext,
  type ClusterVariableSource,
  type FeelContext,
  type Lookup,
  spend,
} from '@grevy/feel';
import { keyToText, type Key, type ValueOf, replaceSecretReferences } from '@grevy/protocol';
import { GLOBAL } from '../../state/cluster-variables.js';
import type { EngineState } from '../../state/engine-state.js';

/** The placeholder texts for secrets in one evaluation of input mappings. */
export interface SecretTexts {
  /** The value of `camunda.secrets`, or undefined if the mappings name no secret. */
  readonly named: FeelContext | undefined;
  /** Returns the placeholder for a secret that a cluster variable of the kind SECRET_REFERENCE names. */
  readonly textOf: (name: string) => string;
}

/**
 * Returns the value of the built-in FEEL variable `camunda` for expressions in a scope.
 * @param scopeKey the key of an element instance or, for a start event of a process, of its definition
 * @param secrets the placeholders for `camunda.secrets`; only input mappings have them
 */
export function camundaOfScope(
  state: EngineState,
  scopeKey: Key,
  secrets?: SecretTexts,
): FeelContext | undefined {
  const element = state.elementInstances.get(scopeKey)?.value;
  if (element !== undefined) {
    const processInstance = state.elementInstances.get(element.processInstanceKey)?.value ?? element;
    return camundaOf(state, element.tenantId, contextOfInstance(processInstance), secrets);
  }
  const definition = state.processDefinitions.get(scopeKey)?.value;
  return definition && camundaOf(state, definition.tenantId, undefined);
}

/** Returns a lookup of cluster variables for expressions outside a process instance, which have only a tenant. */
export function clusterVariablesOf(state: EngineState, tenantId: string): Lookup {
  return (name) => (name === CAMUNDA_VARIABLE ? camundaOf(state, tenantId, undefined) : undefined);
}

function camundaOf(
  state: EngineState,
  tenantId: string,
  processInstance: FeelContext | undefined,
  secrets?: SecretTexts,
): FeelContext {
  const sourceOf = (owner: string): ClusterVariableSource => ({
    get: (name) => {
      const variable = state.clusterVariables.find(owner, name);
      if (secrets === undefined || variable?.kind !== 'SECRET_REFERENCE') return variable?.value;
      spend(variable.value.length);
      return replaceSecretReferences(variable.value, secrets.textOf);
    },
    names: () => state.clusterVariables.namesOf(owner),
  });
  return camundaContext({
    global: sourceOf(GLOBAL),
    tenant: sourceOf(tenantId),
    processInstance,
    secrets: secrets?.named,
  });
}

function contextOfInstance({ processInstanceKey, businessId }: ValueOf<'PROCESS_INSTANCE'>): FeelContext {
  return processInstanceContext(keyToText(processInstanceKey), businessId === '' ? null : businessId);
}
