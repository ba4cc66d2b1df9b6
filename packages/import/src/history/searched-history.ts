/**
 * Reads history from the searches of Camunda 8.8 or later, or of another Grevy (spec 37 §8). They do not tell how often a
 * sequence flow was taken, nor when a variable was written.
 */
import type {
  DecisionInstance,
  ElementInstance,
  Incident,
  ProcessDefinition,
  ProcessInstance,
  UserTask,
  Variable,
  WholeDecisionInstance,
  WholeVariable,
} from '@grevy/api';
import {
  BPMN_ELEMENT_TYPES,
  canonicalJson,
  DECISION_TYPES,
  ERROR_TYPES,
  HISTORY_ENTRIES,
  JSON_NULL,
  NO_KEY,
  VALUE_TYPES,
  type EvaluatedDecision,
  type HistoryEntry,
  type JsonDocument,
  type JsonText,
  type Key,
} from '@grevy/protocol';
import { keyOf, SourceApi } from '../readers/rest/source-api.js';
import type { ServerConnection } from '../target/server-connection.js';
import type { HistoryPlan } from './history-plan.js';

const SCOPES: ReadonlySet<string> = new Set([
  'SUB_PROCESS',
  'EVENT_SUB_PROCESS',
  'MULTI_INSTANCE_BODY',
  'AD_HOC_SUB_PROCESS',
  'AD_HOC_SUB_PROCESS_INNER_INSTANCE',
]);

/**
 * Reads the history of process instances through the source's REST search API, and adds it to the import plan.
 * @throws UnreadableSource if a search fails
 */
export async function readSearchedHistory(
  connection: ServerConnection,
  plan: HistoryPlan,
  onProgress: (text: string) => void,
): Promise<void> {
  const reader = new SearchedHistory(new SourceApi(connection), plan);
  let count = 0;
  for await (const instance of reader.api.search<ProcessInstance>('process-instances')) {
    if (keyOf(instance.parentProcessInstanceKey) > 0) continue;
    if (instance.endDate && !plan.includes(Date.parse(instance.endDate))) plan.counts.endedEarlier++;
    else plan.addHierarchy(keyOf(instance.processInstanceKey), await reader.entriesOf(instance));
    onProgress(`Reading: ${++count} instances`);
  }
}

class SearchedHistory {
  readonly api: SourceApi;
  readonly #plan: HistoryPlan;
  readonly #versions = new Map<string, number>();

  constructor(api: SourceApi, plan: HistoryPlan) {
    this.api = api;
    this.#plan = plan;
  }

  /** Returns the history entries of an instance, including those of the instances that it has called. */
  async entriesOf(instance: ProcessInstance): Promise<readonly HistoryEntry[]> {
    const { processInstanceKey } = instance;
    const filter = { processInstanceKey };
    const elements = (await this.api.all<ElementInstance>('element-instances', filter)).filter(
      ({ type }) => type !== 'PROCESS',
    );
    const has = (type: string): boolean => elements.some((element) => element.type === type);
    const ended = await this.#endedElements(instance, elements);
    const endsMs = new Map(
      ended.flatMap(({ type, value }) =>
        type === 'ELEMENT_INSTANCE' ? [[value.key, value.endedMs] as const] : [],
      ),
    );
    const [flows, variables, incidents, tasks, decisions] = await Promise.all([
      this.#flowsOf(instance),
      this.#variablesOf(processInstanceKey, endsMs),
      this.api.all<Incident>('incidents', filter),
      has('USER_TASK') ? this.api.all<UserTask>('user-tasks', filter) : [],
      has('BUSINESS_RULE_TASK') ? this.#decisionsOf(processInstanceKey) : [],
    ]);
    const owner = { processInstanceKey: keyOf(processInstanceKey), tenantId: instance.tenantId };
    const start = (key: string, date: string): HistoryEntry => ({
      type: 'START',
      value: { ...owner, key: keyOf(key), startedMs: Date.parse(date) || 0 },
    });
    const entries = [
      ...ended,
      ...flows,
      ...variables,
      ...incidents.filter(({ state }) => state === 'RESOLVED').map(incidentOf),
      ...tasks.flatMap((task) => userTaskOf(task, endsMs)),
      ...decisions,
      ...(instance.endDate ? [] : [start(processInstanceKey, startDateOf(instance))]),
      ...elements
        .filter(({ endDate }) => !endDate)
        .map((row) => start(row.elementInstanceKey, row.startDate)),
      ...incidents
        .filter(({ state }) => state !== 'RESOLVED')
        .map((row) => start(row.incidentKey, row.creationTime)),
      ...tasks
        .filter((row) => !endsMs.has(keyOf(row.elementInstanceKey)))
        .map((row) => start(row.userTaskKey, row.creationDate)),
    ];
    const called = has('CALL_ACTIVITY')
      ? await this.api.all<ProcessInstance>('process-instances', {
          parentProcessInstanceKey: processInstanceKey,
        })
      : [];
    const ofCalled = await Array.fromAsync(called, (child) => this.entriesOf(child));
    return [...entries, ...ofCalled.flat()];
  }

  async #endedElements(
    instance: ProcessInstance,
    elements: readonly ElementInstance[],
  ): Promise<readonly HistoryEntry[]> {
    const { processInstanceKey, processDefinitionId } = instance;
    const key = keyOf(processInstanceKey);
    // The search results do not tell an element instance's parent scope. The parents are found by searching for the children of
    // each scope.
    const scopeKeys = new Map<string, Key>();
    const childCounts = new Map<string, number>();
    for (const { elementInstanceKey: elementInstanceScopeKey } of elements.filter(({ type }) =>
      SCOPES.has(type),
    )) {
      const children = await this.api.all<ElementInstance>('element-instances', {
        processInstanceKey,
        elementInstanceScopeKey,
      });
      childCounts.set(elementInstanceScopeKey, children.length);
      for (const child of children) scopeKeys.set(child.elementInstanceKey, keyOf(elementInstanceScopeKey));
    }
    const root = {
      ...instance,
      elementInstanceKey: processInstanceKey,
      elementId: processDefinitionId,
      type: 'PROCESS',
      startDate: startDateOf(instance),
    };
    const entries: HistoryEntry[] = [];
    for (const row of [root, ...elements]) {
      if (!row.endDate) continue;
      const isRoot = row === root;
      const value = VALUE_TYPES.PROCESS_INSTANCE.value.create({
        bpmnProcessId: row.processDefinitionId,
        version: await this.#versionOf(row.processDefinitionKey, instance.processDefinitionVersion),
        processDefinitionKey: keyOf(row.processDefinitionKey),
        processInstanceKey: key,
        elementId: row.elementId,
        flowScopeKey: isRoot ? NO_KEY : (scopeKeys.get(row.elementInstanceKey) ?? key),
        bpmnElementType: nameIn(BPMN_ELEMENT_TYPES, row.type, 'UNSPECIFIED'),
        parentProcessInstanceKey: keyOf(instance.parentProcessInstanceKey),
        parentElementInstanceKey: keyOf(instance.parentElementInstanceKey),
        tenantId: row.tenantId,
        loopCardinality:
          row.type === 'MULTI_INSTANCE_BODY' ? (childCounts.get(row.elementInstanceKey) ?? 0) : 0,
        ...(isRoot ? { tags: instance.tags ?? [], businessId: instance.businessId ?? '' } : {}),
      });
      const times = { startedMs: Date.parse(row.startDate) || 0, endedMs: Date.parse(row.endDate) };
      entries.push({
        type: 'ELEMENT_INSTANCE',
        value: {
          key: keyOf(row.elementInstanceKey),
          value,
          ...times,
          isTerminated: row.state !== 'COMPLETED',
        },
      });
    }
    return entries;
  }

  /**
   * Returns a process definition's version, or `otherwise` if the source does not know the definition. It also adds the
   * definition's file to the import plan.
   */
  async #versionOf(definitionKey: string, otherwise: number): Promise<number> {
    const known = this.#versions.get(definitionKey);
    if (known !== undefined) return known;
    const row = await this.api.find<ProcessDefinition>(`/process-definitions/${definitionKey}`);
    const resource = await this.api.file(`/process-definitions/${definitionKey}/xml`);
    this.#versions.set(definitionKey, row?.version ?? otherwise);
    if (row === undefined || resource === undefined) return row?.version ?? otherwise;
    const { processDefinitionId: bpmnProcessId, version, resourceName, tenantId } = row;
    const processDefinitionKey = keyOf(definitionKey);
    const value = VALUE_TYPES.PROCESS.value.create({
      bpmnProcessId,
      version,
      processDefinitionKey,
      resourceName,
      resource,
      tenantId,
    });
    this.#plan.definitions.set(processDefinitionKey, { type: 'PROCESS', value: { value } });
    return version;
  }

  async #flowsOf({
    processInstanceKey,
    processDefinitionKey,
    tenantId,
  }: ProcessInstance): Promise<readonly HistoryEntry[]> {
    const path = `/process-instances/${processInstanceKey}/sequence-flows`;
    const found = await this.api.find<{
      readonly items: readonly { readonly elementId: string; readonly processDefinitionKey?: string }[];
    }>(path);
    return (found?.items ?? []).map((flow, order) => {
      const keys = {
        key: keyOf(processInstanceKey),
        processDefinitionKey: keyOf(flow.processDefinitionKey ?? processDefinitionKey),
      };
      return {
        type: 'SEQUENCE_FLOW',
        value: { ...keys, elementId: flow.elementId, tenantId, count: 1, order },
      };
    });
  }

  async #variablesOf(
    processInstanceKey: string,
    endsMs: ReadonlyMap<Key, number>,
  ): Promise<readonly HistoryEntry[]> {
    const entries: HistoryEntry[] = [];
    for await (const row of this.api.search<Variable>('variables', { processInstanceKey })) {
      const scopeKey = keyOf(row.scopeKey);
      if (!endsMs.has(scopeKey)) continue;
      const { value: text } = row.isTruncated
        ? await this.api.get<WholeVariable>(`/variables/${row.variableKey}`)
        : row;
      const keys = { scopeKey, processInstanceKey: keyOf(processInstanceKey), processDefinitionKey: NO_KEY };
      const value = VALUE_TYPES.VARIABLE.value.create({
        ...keys,
        name: row.name,
        value: jsonOf(text),
        tenantId: row.tenantId,
      });
      entries.push({
        type: 'VARIABLE',
        value: HISTORY_ENTRIES.VARIABLE.create({ key: keyOf(row.variableKey), value }),
      });
    }
    return entries;
  }

  async #decisionsOf(processInstanceKey: string): Promise<readonly HistoryEntry[]> {
    const evaluations = new Map<string, WholeDecisionInstance[]>();
    for await (const row of this.api.search<DecisionInstance>('decision-instances', { processInstanceKey })) {
      const whole = await this.api.get<WholeDecisionInstance>(
        `/decision-instances/${row.decisionEvaluationInstanceKey}`,
      );
      evaluations.set(row.decisionEvaluationKey, [
        ...(evaluations.get(row.decisionEvaluationKey) ?? []),
        whole,
      ]);
    }
    const entries: HistoryEntry[] = [];
    for (const rows of evaluations.values()) {
      // Each decision's key ends with its sequence number within the evaluation. The requested decision is evaluated last, so it
      // has the highest number.
      const numberOf = (row: WholeDecisionInstance): number =>
        Number(row.decisionEvaluationInstanceKey.split('-').at(-1));
      const root = rows.sort((one, other) => numberOf(one) - numberOf(other)).at(-1);
      const definition = await this.api.find<{ readonly decisionRequirementsKey: string }>(
        `/decision-definitions/${root?.decisionDefinitionKey}`,
      );
      if (root !== undefined)
        entries.push(evaluationOf(root, rows, keyOf(definition?.decisionRequirementsKey)));
    }
    return entries;
  }
}

/** Returns an instance's start date, or '' if the source is a Grevy that does not know the exact date. */
function startDateOf(instance: ProcessInstance): string {
  return 'isStartDateExact' in instance && instance.isStartDateExact === false ? '' : instance.startDate;
}

function incidentOf(row: Incident): HistoryEntry {
  const value = VALUE_TYPES.INCIDENT.value.create({
    ...placeOf(row),
    errorType: nameIn(ERROR_TYPES, row.errorType, 'UNKNOWN'),
    errorMessage: row.errorMessage,
    jobKey: keyOf(row.jobKey),
  });
  return {
    type: 'INCIDENT',
    value: { key: keyOf(row.incidentKey), value, createdMs: Date.parse(row.creationTime), resolvedMs: 0 },
  };
}

function userTaskOf(row: UserTask, endsMs: ReadonlyMap<Key, number>): readonly HistoryEntry[] {
  const endedMs = row.completionDate
    ? Date.parse(row.completionDate)
    : endsMs.get(keyOf(row.elementInstanceKey));
  if (endedMs === undefined || (row.state !== 'COMPLETED' && row.state !== 'CANCELED')) return [];
  const key = keyOf(row.userTaskKey);
  const value = VALUE_TYPES.USER_TASK.value.create({
    ...placeOf(row),
    userTaskKey: key,
    assignee: row.assignee ?? '',
    candidateGroupsList: row.candidateGroups ?? [],
    candidateUsersList: row.candidateUsers ?? [],
    dueDate: row.dueDate ?? '',
    followUpDate: row.followUpDate ?? '',
    priority: row.priority,
    formKey: keyOf(row.formKey),
    externalFormReference: row.externalFormReference ?? '',
    customHeaders: jsonOf(JSON.stringify(row.customHeaders ?? {})) as JsonDocument,
    creationTimestamp: Date.parse(row.creationDate),
  });
  return [{ type: 'USER_TASK', value: { key, value, endedMs, isCanceled: row.state === 'CANCELED' } }];
}

function evaluationOf(
  root: WholeDecisionInstance,
  rows: readonly WholeDecisionInstance[],
  decisionRequirementsKey: Key,
): HistoryEntry {
  const failed = rows.find(({ state }) => state === 'FAILED');
  const value = VALUE_TYPES.DECISION_EVALUATION.value.create({
    decisionKey: keyOf(root.rootDecisionDefinitionKey ?? root.decisionDefinitionKey),
    decisionRequirementsKey,
    processDefinitionKey: keyOf(root.processDefinitionKey),
    processInstanceKey: keyOf(root.processInstanceKey),
    elementInstanceKey: keyOf(root.elementInstanceKey),
    evaluatedDecisions: rows.map(evaluatedDecisionOf),
    evaluationFailureMessage: failed?.evaluationFailure ?? '',
    failedDecisionId: failed?.decisionDefinitionId ?? '',
    tenantId: root.tenantId,
  });
  const entry = {
    key: keyOf(root.decisionEvaluationKey),
    value,
    evaluatedMs: Date.parse(root.evaluationDate),
    isFailed: failed !== undefined,
  };
  return { type: 'DECISION_EVALUATION', value: entry };
}

function evaluatedDecisionOf(row: WholeDecisionInstance): EvaluatedDecision {
  return {
    decisionId: row.decisionDefinitionId,
    decisionName: row.decisionDefinitionName ?? '',
    decisionKey: keyOf(row.decisionDefinitionKey),
    decisionVersion: row.decisionDefinitionVersion,
    decisionType: nameIn(DECISION_TYPES, row.decisionDefinitionType, 'UNKNOWN'),
    decisionOutput: jsonOf(row.result),
    evaluatedInputs: row.evaluatedInputs.map(({ inputId, inputName, inputValue }) => ({
      inputId,
      inputName: inputName ?? '',
      inputValue: jsonOf(inputValue),
    })),
    matchedRules: row.matchedRules.map(({ ruleId, ruleIndex, evaluatedOutputs }) => ({
      ruleId,
      ruleIndex,
      evaluatedOutputs: evaluatedOutputs.map(({ outputId, outputName, outputValue }) => ({
        outputId,
        outputName: outputName ?? '',
        outputValue: jsonOf(outputValue),
      })),
    })),
    tenantId: row.tenantId,
  };
}

function placeOf(row: Incident | UserTask) {
  return {
    bpmnProcessId: row.processDefinitionId,
    processDefinitionKey: keyOf(row.processDefinitionKey),
    processInstanceKey: keyOf(row.processInstanceKey),
    elementId: row.elementId,
    elementInstanceKey: keyOf(row.elementInstanceKey),
    tenantId: row.tenantId,
  };
}

function jsonOf(text: string | null | undefined): JsonText {
  const canonical = canonicalJson(text ?? '');
  return canonical.kind === 'value' ? canonical.text : JSON_NULL;
}

function nameIn<Name extends string>(names: readonly Name[], name: string, otherwise: Name): Name {
  return names.find((each) => each === name) ?? otherwise;
}
