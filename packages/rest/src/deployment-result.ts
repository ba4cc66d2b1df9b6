/** What a deployment made of its files, as the API shows it. */
import type { rpcs } from '@grevy/gateway';
import { keyOf } from './gateway-messages.js';

type Deployed = Awaited<ReturnType<typeof rpcs.deployResource.handle>>;

const NOTHING = {
  processDefinition: null,
  decisionDefinition: null,
  decisionRequirements: null,
  form: null,
  resource: null,
};

/**
 * The warnings of a file stand in its first item. Beside `deployments` they would fail the JavaScript client, whose
 * strictest validation rejects a property at the top that its contract does not have.
 */
export function deploymentResult({ key, tenantId, deployments, warnings = [] }: Deployed): object {
  const names = deployments.map(
    ({ process, decisionRequirements, form }) => (process ?? decisionRequirements ?? form)?.resourceName,
  );
  const indexes = warnings.map(({ resourceName }) => Math.max(0, names.indexOf(resourceName)));
  const items = deployments.map((deployment, index) => {
    const own = warnings.filter((_warning, each) => indexes[each] === index);
    return { ...deploymentOf(deployment), ...(own.length === 0 ? {} : { warnings: own }) };
  });
  return { deploymentKey: keyOf(key), tenantId, deployments: items };
}

function deploymentOf({
  process,
  decision,
  decisionRequirements,
  form,
}: Deployed['deployments'][number]): object {
  if (process !== undefined) {
    const { bpmnProcessId, version, processDefinitionKey, resourceName, tenantId } = process;
    const processDefinition = {
      processDefinitionId: bpmnProcessId,
      processDefinitionVersion: version,
      resourceName,
      tenantId,
      processDefinitionKey: keyOf(processDefinitionKey),
    };
    return { ...NOTHING, processDefinition };
  }
  if (decision !== undefined) {
    const decisionDefinition = {
      decisionDefinitionId: decision.dmnDecisionId,
      version: decision.version,
      name: decision.dmnDecisionName,
      tenantId: decision.tenantId,
      decisionRequirementsId: decision.dmnDecisionRequirementsId,
      decisionDefinitionKey: keyOf(decision.decisionKey),
      decisionRequirementsKey: keyOf(decision.decisionRequirementsKey),
    };
    return { ...NOTHING, decisionDefinition };
  }
  if (decisionRequirements !== undefined) {
    const requirements = {
      decisionRequirementsId: decisionRequirements.dmnDecisionRequirementsId,
      decisionRequirementsName: decisionRequirements.dmnDecisionRequirementsName,
      version: decisionRequirements.version,
      resourceName: decisionRequirements.resourceName,
      tenantId: decisionRequirements.tenantId,
      decisionRequirementsKey: keyOf(decisionRequirements.decisionRequirementsKey),
    };
    return { ...NOTHING, decisionRequirements: requirements };
  }
  return { ...NOTHING, form: form === undefined ? null : { ...form, formKey: keyOf(form.formKey) } };
}
