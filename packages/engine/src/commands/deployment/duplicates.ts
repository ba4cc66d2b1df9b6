/**
 * Finds the resources of a deployment that are already deployed, and so keep their key and version (spec 14 §3, spec 30 §6.3).
 */
import type { ExecutableProcess } from '@grevy/bpmn';
import {
  NO_KEY,
  type DecisionValue,
  type FormMetadata,
  type ProcessMetadata,
  type ResourceMetadata,
} from '@grevy/protocol';
import type { Processing } from '../../kernel/processing.js';
import { findDuplicateDecisions, type DeployedDecisions } from './deploy-decisions.js';
import { findDuplicateForm } from './deploy-form.js';
import { findDuplicateResource } from './deploy-linked-resource.js';
import { findDuplicateProcess } from './deploy-processes.js';
import type { DeployedResource } from './deployed-resource.js';
import { hasDeploymentBinding } from './deployment-bindings.js';

/**
 * The already deployed versions of a deployment's resources. A resource without an entry, or with undefined, gets a new version.
 */
export class Duplicates {
  readonly processes = new Map<ExecutableProcess, ProcessMetadata | undefined>();
  readonly graphs = new Map<DeployedResource, DeployedDecisions | undefined>();
  readonly forms = new Map<DeployedResource, FormMetadata | undefined>();
  readonly resources = new Map<DeployedResource, ResourceMetadata | undefined>();
}

export function findDuplicates(
  processing: Processing,
  resources: readonly DeployedResource[],
  tenantId: string,
): Duplicates {
  const duplicates = new Duplicates();
  for (const resource of resources) {
    switch (resource.kind) {
      case 'bpmn':
        for (const process of resource.processes) {
          duplicates.processes.set(process, findDuplicateProcess(processing, resource, process.id, tenantId));
        }
        break;
      case 'dmn':
        duplicates.graphs.set(resource, findDuplicateDecisions(processing, resource, tenantId));
        break;
      case 'form':
        duplicates.forms.set(resource, findDuplicateForm(processing, resource, tenantId));
        break;
      case 'resource':
        duplicates.resources.set(resource, findDuplicateResource(processing, resource, tenantId));
    }
  }
  // A link with the binding type `deployment` finds only versions from the same deployment. If a resource has such a link,
  // existing versions are therefore reused only if they all come from one earlier deployment. Otherwise every resource gets a new
  // version.
  const isBound = resources.some(hasDeploymentBinding);
  return isBound && !areOfOneDeployment(duplicates) ? new Duplicates() : duplicates;
}

function areOfOneDeployment({ processes, graphs, forms, resources }: Duplicates): boolean {
  const decisions = [...graphs.values()].flatMap<DecisionValue | undefined>((graph) => graph?.decisions);
  const versions = [...processes.values(), ...decisions, ...forms.values(), ...resources.values()];
  const deploymentKeys = new Set(versions.map((version) => version?.deploymentKey ?? NO_KEY));
  return deploymentKeys.size === 1 && !deploymentKeys.has(NO_KEY);
}
