/** The references of a deployment's processes that have the binding type `deployment` (spec 30 §6.3). */
import { referencesOf, type Reference, type ReferenceKind } from '@grevy/bpmn';
import { RejectedResource, type DeployedResource } from './deployed-resource.js';

/** A deployed process, decision, form or resource that a reference can resolve to. */
export interface ReferenceTarget {
  readonly kind: ReferenceKind;
  readonly id: string;
  /** The version tag of the target, or an empty string if it has none. */
  readonly versionTag: string;
}

export function hasDeploymentBinding(resource: DeployedResource): boolean {
  return deploymentBindingsOf(resource).length > 0;
}

/** Returns a rejection for each file with a `deployment` binding whose target is missing from the deployment. */
export function missingBindingTargets(
  resources: readonly DeployedResource[],
): ReadonlyMap<DeployedResource, RejectedResource> {
  const targets = new Set(resources.flatMap(targetsIn).map(({ kind, id }) => `${kind} ${id}`));
  const rejections = new Map<DeployedResource, RejectedResource>();
  for (const resource of resources) {
    const problems = deploymentBindingsOf(resource)
      .filter(({ kind, targetId }) => targetId !== undefined && !targets.has(`${kind} ${targetId}`))
      .map(({ elementId, kind, targetId = '' }) => ({
        elementId,
        message: `Expected to find ${kind} with id '${targetId}' in current deployment, but not found.`,
      }));
    if (problems.length === 0) continue;
    const lines = problems.map(
      ({ elementId, message }) => `- Element: ${elementId}\n    - ERROR: ${message}\n`,
    );
    rejections.set(resource, new RejectedResource(`'${resource.resourceName}': ${lines.join('')}`, problems));
  }
  return rejections;
}

function deploymentBindingsOf(resource: DeployedResource): readonly Reference[] {
  if (resource.kind !== 'bpmn') return [];
  return resource.processes.flatMap(referencesOf).filter(({ binding }) => binding.type === 'deployment');
}

export function targetsIn(resource: DeployedResource): readonly ReferenceTarget[] {
  switch (resource.kind) {
    case 'bpmn':
      return resource.processes.map(({ id, versionTag }) => ({ kind: 'process', id, versionTag }));
    case 'dmn':
      return resource.model.decisions.map(({ id, versionTag }) => ({ kind: 'decision', id, versionTag }));
    case 'form':
    case 'resource':
      return [{ kind: resource.kind, id: resource.id, versionTag: resource.versionTag }];
  }
}
