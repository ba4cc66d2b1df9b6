/** Writes the definitions of a deployment's resources in request order, and returns their metadata (spec 14 §2.2). */
import type {
  DecisionRequirementsMetadata,
  DecisionValue,
  DeploymentValue,
  FormMetadata,
  ProcessMetadata,
  ResourceMetadata,
} from '@grevy/protocol';
import type { Processing } from '../../kernel/processing.js';
import type { EngineState } from '../../state/engine-state.js';
import { createDecisions } from './deploy-decisions.js';
import { createForm } from './deploy-form.js';
import { createResource } from './deploy-linked-resource.js';
import { createProcess } from './deploy-processes.js';
import type { DeployedResource } from './deployed-resource.js';
import { upcomingDeploymentKey } from './deployment-key.js';
import { findDuplicates } from './duplicates.js';

/** The metadata of a deployment, duplicates included. */
export type DeploymentMetadata = Omit<DeploymentValue, 'resources' | 'tenantId'>;

/** Evicts the cached models of a deployment that was rolled back, because their keys are no longer valid. */
export function forgetModels(
  { processModels, decisionModels }: EngineState,
  metadata: DeploymentMetadata,
): void {
  for (const { duplicate, processDefinitionKey } of metadata.processesMetadata) {
    if (!duplicate) processModels.forget(processDefinitionKey);
  }
  for (const { duplicate, decisionRequirementsKey } of metadata.decisionRequirementsMetadata) {
    if (!duplicate) decisionModels.forget(decisionRequirementsKey);
  }
}

export function deployResources(
  processing: Processing,
  resources: readonly DeployedResource[],
  tenantId: string,
): DeploymentMetadata {
  const processesMetadata: ProcessMetadata[] = [];
  const decisionRequirementsMetadata: DecisionRequirementsMetadata[] = [];
  const decisionsMetadata: DecisionValue[] = [];
  const formMetadata: FormMetadata[] = [];
  const resourceMetadata: ResourceMetadata[] = [];
  const duplicates = findDuplicates(processing, resources, tenantId);
  const deploymentKey = upcomingDeploymentKey(processing, resources, duplicates, tenantId);
  const versions = { tenantId, deploymentKey };
  for (const resource of resources) {
    switch (resource.kind) {
      case 'bpmn':
        for (const process of resource.processes) {
          processesMetadata.push(
            duplicates.processes.get(process) ?? createProcess(processing, resource, process, versions),
          );
        }
        break;
      case 'dmn': {
        const graph = duplicates.graphs.get(resource) ?? createDecisions(processing, resource, versions);
        decisionRequirementsMetadata.push(graph.requirements);
        decisionsMetadata.push(...graph.decisions);
        break;
      }
      case 'form':
        formMetadata.push(duplicates.forms.get(resource) ?? createForm(processing, resource, versions));
        break;
      case 'resource':
        resourceMetadata.push(
          duplicates.resources.get(resource) ?? createResource(processing, resource, versions),
        );
    }
  }
  return {
    processesMetadata,
    decisionRequirementsMetadata,
    decisionsMetadata,
    formMetadata,
    resourceMetadata,
    deploymentKey,
  };
}
