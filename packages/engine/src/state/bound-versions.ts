/** The version of a process, decision, form or resource that a binding selects (spec 30 §6.2). */
import type { Binding, ReferenceKind } from '@grevy/bpmn';
import { type Key, NO_KEY, type ProcessInstanceValue } from '@grevy/protocol';
import type { EngineState } from './engine-state.js';
import { tenantScoped } from './process-definition.js';

/** The element instance that refers to a process, decision, form or resource. */
export type Referrer = Pick<ProcessInstanceValue, 'processDefinitionKey' | 'tenantId'>;

const TABLES = {
  process: { definitions: 'processDefinitions', versions: 'processVersions' },
  decision: { definitions: 'decisions', versions: 'decisionVersions' },
  form: { definitions: 'forms', versions: 'formVersions' },
  resource: { definitions: 'resources', versions: 'resourceVersions' },
} as const satisfies Record<ReferenceKind, Record<string, keyof EngineState>>;

/**
 * Returns the key of the version that a binding selects. If that version is missing, it returns undefined and never another
 * version.
 */
export function boundVersion(
  state: EngineState,
  referrer: Referrer,
  kind: ReferenceKind,
  id: string,
  binding: Binding,
): Key | undefined {
  const { tenantId } = referrer;
  if (binding.type === 'versionTag') {
    return state.taggedVersions.newest(kind, id, { tenantId, versionTag: binding.versionTag });
  }
  const { definitions, versions } = TABLES[kind];
  const keys = state[versions].get(tenantScoped(tenantId, id))?.keys ?? [];
  if (binding.type === 'latest') return keys.at(-1);
  // Find the version that was deployed together with the referring process. It is normally the last version whose key is below
  // the deployment's key. In data imported from Camunda its key can be higher, so the search continues with the later versions.
  const deploymentKey = deploymentKeyOf(state, referrer);
  if (deploymentKey === NO_KEY) return undefined;
  const first = Math.max(
    0,
    keys.findLastIndex((candidate) => candidate < deploymentKey),
  );
  return keys.slice(first).find((key) => state[definitions].get(key)?.value.deploymentKey === deploymentKey);
}

/**
 * Returns the key of the deployment that contains the referring element's process definition. A migration can change that
 * definition.
 */
export function deploymentKeyOf(state: EngineState, { processDefinitionKey }: Referrer): Key {
  return state.processDefinitions.getOrThrow(processDefinitionKey).value.deploymentKey;
}
