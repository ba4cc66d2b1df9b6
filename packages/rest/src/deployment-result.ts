/** Converts the result of a deployment to its API response. */
import type { Deployed } from '@grevy/gateway/commands/deploy-resources';
import { type DeploymentValue, keyToText } from '@grevy/protocol';

const NOTHING = {
  processDefinition: null,
  decisionDefinition: null,
  decisionRequirements: null,
  form: null,
  resource: null,
};

interface Item {
  /** The name of the file whose warnings this item may carry. It is undefined for a decision, which is only a part of a file. */
  readonly resourceName: string | undefined;
  readonly metadata: object;
}

/**
 * Builds the response to a deployment. Each file's warnings are put into that file's first entry of `deployments`. A new
 * top-level property for them would fail the strictest response validation of the JavaScript client.
 */
export function deploymentResult({ key, deployment, warnings = [] }: Deployed): object {
  const items = itemsOf(deployment);
  const names = items.map(({ resourceName }) => resourceName);
  const indexes = warnings.map(({ resourceName }) => Math.max(0, names.indexOf(resourceName)));
  const deployments = items.map(({ metadata }, index) => {
    const own = warnings.filter((_warning, each) => indexes[each] === index);
    return { ...NOTHING, ...metadata, ...(own.length === 0 ? {} : { warnings: own }) };
  });
  return { deploymentKey: keyToText(key), tenantId: deployment.tenantId, deployments };
}

function itemsOf(deployment: DeploymentValue): readonly Item[] {
  return [
    ...deployment.processesMetadata.map(processItem),
    ...deployment.decisionsMetadata.map(decisionItem),
    ...deployment.decisionRequirementsMetadata.map(decisionRequirementsItem),
    ...deployment.formMetadata.map(formItem),
    ...deployment.resourceMetadata.map(resourceItem),
  ];
}

function processItem(process: DeploymentValue['processesMetadata'][number]): Item {
  const { resourceName } = process;
  const processDefinition = {
    processDefinitionId: process.bpmnProcessId,
    processDefinitionVersion: process.version,
    resourceName,
    tenantId: process.tenantId,
    processDefinitionKey: keyToText(process.processDefinitionKey),
  };
  return { resourceName, metadata: { processDefinition } };
}

function decisionItem(decision: DeploymentValue['decisionsMetadata'][number]): Item {
  const decisionDefinition = {
    decisionDefinitionId: decision.decisionId,
    version: decision.version,
    name: decision.decisionName,
    tenantId: decision.tenantId,
    decisionRequirementsId: decision.decisionRequirementsId,
    decisionDefinitionKey: keyToText(decision.decisionKey),
    decisionRequirementsKey: keyToText(decision.decisionRequirementsKey),
  };
  return { resourceName: undefined, metadata: { decisionDefinition } };
}

function decisionRequirementsItem(graph: DeploymentValue['decisionRequirementsMetadata'][number]): Item {
  const { resourceName } = graph;
  const decisionRequirements = {
    decisionRequirementsId: graph.decisionRequirementsId,
    decisionRequirementsName: graph.decisionRequirementsName,
    version: graph.decisionRequirementsVersion,
    resourceName,
    tenantId: graph.tenantId,
    decisionRequirementsKey: keyToText(graph.decisionRequirementsKey),
  };
  return { resourceName, metadata: { decisionRequirements } };
}

function formItem({
  formId,
  version,
  formKey,
  resourceName,
  tenantId,
}: DeploymentValue['formMetadata'][number]): Item {
  const form = { formId, version, formKey: keyToText(formKey), resourceName, tenantId };
  return { resourceName, metadata: { form } };
}

function resourceItem({
  resourceId,
  version,
  resourceKey,
  resourceName,
  tenantId,
}: DeploymentValue['resourceMetadata'][number]): Item {
  const resource = { resourceId, version, resourceKey: keyToText(resourceKey), resourceName, tenantId };
  return { resourceName, metadata: { resource } };
}
