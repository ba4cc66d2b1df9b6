/** The definitions, decisions and forms that the searches of a source show. */
import type { DecisionDefinition, DecisionRequirements, ProcessDefinition, UserTask } from '@grevy/api';
import { referencesOf } from '@grevy/bpmn';
import { NO_KEY, utf8Bytes, VALUE_TYPES } from '@grevy/protocol';
import type { DeployedResources } from '../deployed-resources.js';
import { finding } from '../findings.js';
import { targetsInFile } from '../model-files.js';
import { keyOf, type SourceApi } from './source-api.js';
import { type StartTimerContext, startTimersOf } from './timers.js';

interface Form {
  readonly formKey: string;
  readonly formId: string;
  readonly version: number;
  readonly tenantId: string;
  readonly schema: string;
}

/**
 * Fetches the source's definitions, forms and decisions. A form can be fetched only through a start event or an open task that
 * uses it.
 */
export async function fetchResources(
  api: SourceApi,
  resources: DeployedResources,
  openTasks: readonly UserTask[],
): Promise<void> {
  const formPaths: string[] = [];
  for await (const row of api.search<ProcessDefinition>('process-definitions')) {
    const { processDefinitionId: id, tenantId, version } = row;
    const path = `/process-definitions/${row.processDefinitionKey}`;
    // Versions before 8.10 return no state, and keep listing deleted definitions.
    const state: string = row.state;
    resources.noteVersion({ resourceType: 'PROCESS', id, tenantId, version });
    const resource = await api.file(`${path}/xml`);
    if (resource === undefined) continue;
    const processDefinitionKey = keyOf(row.processDefinitionKey);
    const { resourceName, versionTag } = row;
    const value = {
      bpmnProcessId: id,
      version,
      processDefinitionKey,
      resourceName,
      resource,
      tenantId,
      versionTag: versionTag ?? '',
    };
    resources.addProcess(VALUE_TYPES.PROCESS.value.create(value));
    if (state === 'DELETED' || state === 'DRAINING') resources.data.deleting.add(processDefinitionKey);
    else if (row.hasStartForm) formPaths.push(`${path}/form`);
  }
  for (const [formKey, [task]] of Map.groupBy(openTasks, (each) => keyOf(each.formKey)))
    if (formKey > 0) formPaths.push(`/user-tasks/${task?.userTaskKey}/form`);
  for (const path of formPaths) addForm(resources, await api.find<Form>(path));
  await fetchDecisions(api, resources);
}

/** Adds a deployed form. A form that is embedded in its model has no key of its own, and is skipped. */
function addForm(resources: DeployedResources, form: Form | undefined): void {
  if (
    form === undefined ||
    !/^\d+$/.test(form.formKey) ||
    resources.definition(keyOf(form.formKey)) !== undefined
  )
    return;
  const { formId, version, tenantId } = form;
  const value = {
    formId,
    version,
    tenantId,
    formKey: keyOf(form.formKey),
    resourceName: `${formId}.form`,
    resource: utf8Bytes(form.schema),
    versionTag: targetsInFile(`${formId}.form`, utf8Bytes(form.schema))[0]?.versionTag ?? '',
  };
  resources.addForm(VALUE_TYPES.FORM.value.create(value));
}

async function fetchDecisions(api: SourceApi, resources: DeployedResources): Promise<void> {
  // Searches do not show version tags, but the files have them.
  const versionTags = new Map<string, string>();
  for await (const row of api.search<DecisionRequirements>('decision-requirements')) {
    const resource = await api.file(`/decision-requirements/${row.decisionRequirementsKey}/xml`);
    if (resource === undefined) continue;
    for (const { id, versionTag } of targetsInFile('graph.dmn', resource))
      versionTags.set(`${row.decisionRequirementsKey} ${id}`, versionTag);
    const decisionRequirementsKey = keyOf(row.decisionRequirementsKey);
    const value = { ...row, decisionRequirementsKey, decisionRequirementsVersion: row.version, resource };
    resources.addDecisionRequirements(VALUE_TYPES.DECISION_REQUIREMENTS.value.create(value));
  }
  for await (const row of api.search<DecisionDefinition>('decision-definitions')) {
    const value = VALUE_TYPES.DECISION.value.create({
      ...row,
      decisionId: row.decisionDefinitionId,
      decisionName: row.name,
      versionTag: versionTags.get(`${row.decisionRequirementsKey} ${row.decisionDefinitionId}`) ?? '',
      decisionKey: keyOf(row.decisionDefinitionKey),
      decisionRequirementsKey: keyOf(row.decisionRequirementsKey),
    });
    resources.data.decisions.set(value.decisionKey, value);
  }
}

/**
 * Adds the start timers of each process's latest version, and reports the process definitions that use a `deployment` binding.
 * Such a binding selects a resource of the same deployment. It cannot be resolved, because the source's REST searches do not show
 * which resources were deployed together.
 */
export function completeDefinitions(resources: DeployedResources, context: StartTimerContext): void {
  const { entries, deleting, startTimers } = resources.data;
  const definitions = [...entries.keys()].flatMap((key) =>
    deleting.has(key) ? [] : (resources.definition(key) ?? []),
  );
  for (const versions of Map.groupBy(definitions, (each) =>
    JSON.stringify([each.tenantId, each.bpmnProcessId]),
  ).values()) {
    const latest = versions.reduce((a, b) => (b.version > a.version ? b : a));
    const model = resources.model(latest.processDefinitionKey);
    for (const timer of model === undefined ? [] : startTimersOf(latest, model, context))
      startTimers.set(timer.key, timer);
    const bound = versions.filter(({ processDefinitionKey, deploymentKey }) => {
      if (deploymentKey !== NO_KEY) return false;
      const each = resources.model(processDefinitionKey);
      return each !== undefined && referencesOf(each).some(({ binding }) => binding.type === 'deployment');
    });
    if (bound.length === 0) continue;
    const name = `'${latest.bpmnProcessId}' (version ${bound.map(({ version }) => version).join(', ')})`;
    const reason = `${name} binds resources to its deployment, and searches do not show what was deployed together. Such elements will raise incidents.`;
    context.findings.push(finding('deployment-binding', reason));
  }
}
