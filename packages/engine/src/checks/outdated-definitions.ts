/**
 * Finds definitions with features that their stored semantics ignore (ADR 119). Only latest versions are reported, because
 * deploying a file again replaces them.
 */
import { readDeployedBpmn } from '@grevy/bpmn';
import { readDmn } from '@grevy/dmn';
import { NO_KEY, type Key } from '@grevy/protocol';
import { RejectedResource } from '../commands/deployment/deployed-resource.js';
import { readJsonResource } from '../commands/deployment/read-json-resource.js';
import type { EngineState } from '../state/engine-state.js';

export interface OutdatedDefinition {
  readonly kind: 'process' | 'decision' | 'form';
  readonly id: string;
  readonly version: number;
  readonly tenantId: string;
  readonly resourceName: string;
  /** The names of the ignored features, in the plural, such as 'execution listeners'. */
  readonly ignoredFeatures: readonly string[];
}

const VERSION_TAGS = ['version tags'];

/**
 * Yields the latest version of each definition if its stored semantics ignore some of its features. Each step of the generator
 * parses at most one file, so that the caller can pause between steps. The state may change during a pause.
 */
export function* outdatedDefinitions(
  state: EngineState,
): Generator<readonly OutdatedDefinition[], void, undefined> {
  for (const key of latestKeys(state.processVersions)) yield outdatedProcess(state, key);
  for (const key of latestKeys(state.decisionRequirementsVersions)) yield outdatedDecisions(state, key);
  for (const key of latestKeys(state.formVersions)) yield outdatedForm(state, key);
}

function latestKeys(versions: {
  entries(): Iterable<readonly [string, { readonly keys: readonly Key[] }]>;
}): readonly Key[] {
  return [...versions.entries()].flatMap(([, { keys }]) => keys.slice(-1)).sort((a, b) => a - b);
}

function outdatedProcess(state: EngineState, key: Key): readonly OutdatedDefinition[] {
  const definition = state.processDefinitions.get(key)?.value;
  // Only a definition that is stored without a deployment key can have semantics that ignore features of its model.
  if (definition?.deploymentKey !== NO_KEY) return [];
  const { bpmnProcessId: id, version, tenantId, resourceName, resource, semanticsLevel } = definition;
  const read = readDeployedBpmn({ name: resourceName, bytes: resource }, semanticsLevel);
  const ignoredFeatures = read.ok ? read.semantics.ignoredFeatures.map(({ name }) => name) : [];
  return ignoredFeatures.length === 0
    ? []
    : [{ kind: 'process', id, version, tenantId, resourceName, ignoredFeatures }];
}

function outdatedDecisions(state: EngineState, key: Key): readonly OutdatedDefinition[] {
  const graph = state.decisionRequirements.get(key)?.value;
  const decisions = state.decisionsOf(key).filter(({ value }) => value.deploymentKey === NO_KEY);
  if (graph === undefined || decisions.length === 0) return [];
  const { resourceName, tenantId } = graph;
  const read = readDmn(graph.resource, { isStored: true });
  return decisions.flatMap(({ value: { decisionId: id, version } }) =>
    read.ok && (read.model.decisionById(id)?.versionTag ?? '') !== ''
      ? { kind: 'decision', id, version, tenantId, resourceName, ignoredFeatures: VERSION_TAGS }
      : [],
  );
}

function outdatedForm(state: EngineState, key: Key): readonly OutdatedDefinition[] {
  const form = state.forms.get(key)?.value;
  if (form?.deploymentKey !== NO_KEY) return [];
  const read = readJsonResource('form', form, { earlier: [] });
  if (read instanceof RejectedResource || read.versionTag === '') return [];
  const { formId: id, version, tenantId, resourceName } = form;
  return [{ kind: 'form', id, version, tenantId, resourceName, ignoredFeatures: VERSION_TAGS }];
}
