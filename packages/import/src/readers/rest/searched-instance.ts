/** Derives the state of one process instance from its searches and its model (spec 37 §2 C). */
import type { ElementInstance } from '@grevy/api';
import type { ExecutableProcess, FlowNode } from '@grevy/bpmn';
import { BPMN_ELEMENT_TYPES, INSTANCE_ENTRIES, type Key, VALUE_TYPES, type ValueOf } from '@grevy/protocol';
import { append } from '@grevy/protocol/grouping';
import { changeElement, type RunningInstances } from '../running-instances.js';
import { stepOf } from './element-state.js';
import { inKeyOrder, type InstanceRows } from './instance-rows.js';
import { addTokens } from './join-tokens.js';
import { reportMigratedLoop } from './past-repairs.js';
import { type Derivation, nameOf, type SearchedElement } from './searched-element.js';
import { keyOf } from './source-api.js';
import { addSubscriptions } from './subscriptions.js';
import { addVariable, addWork } from './work-entries.js';

export class SearchedInstance {
  readonly #elements = new Map<string, SearchedElement>();
  /** Maps an element instance's key to its scope, for elements whose scope cannot be derived from the model alone. */
  readonly #scopes = new Map<string, SearchedElement>();
  readonly #process: ValueOf<'PROCESS_INSTANCE'>;
  readonly #rowsByElement;

  constructor(
    private readonly rows: InstanceRows,
    private readonly instances: RunningInstances,
  ) {
    const { instance } = rows;
    this.#process = VALUE_TYPES.PROCESS_INSTANCE.value.create({
      bpmnProcessId: instance.processDefinitionId,
      version: instance.processDefinitionVersion,
      processDefinitionKey: keyOf(instance.processDefinitionKey),
      processInstanceKey: keyOf(instance.processInstanceKey),
      elementId: instance.processDefinitionId,
      bpmnElementType: 'PROCESS',
      parentProcessInstanceKey: keyOf(instance.parentProcessInstanceKey),
      parentElementInstanceKey: keyOf(instance.parentElementInstanceKey),
      tenantId: instance.tenantId,
      tags: instance.tags,
      businessId: instance.businessId ?? '',
    });
    this.#rowsByElement = {
      jobs: byElement(rows.jobs),
      subscriptions: byElement(rows.subscriptions),
      userTasks: byElement(rows.userTasks),
      incidents: byElement(rows.incidents),
      waitStates: byElement(rows.waitStates),
    };
    this.#register(this.#process.processInstanceKey, this.#process, instance.startDate);
  }

  /**
   * Adds the instance's elements and their state. Before this call, the instance has only its root element, which suffices for
   * reporting an instance that cannot be imported.
   */
  async derive(derivation: Derivation, rootProcessInstanceKey: Key): Promise<void> {
    const { instance, elements, variables } = this.rows;
    const root = this.#add(instance.processInstanceKey, this.#process, derivation.model, instance.startDate);
    if (instance.state === 'SUSPENDED')
      changeElement(root.running, { suspendedMs: Date.parse(instance.suspendedDate ?? instance.startDate) });
    const active = new Map([[derivation.model as ExecutableProcess | FlowNode, [root]]]);
    // In key order, each scope is added before its children.
    for (const row of inKeyOrder(elements)) {
      const added = await this.#addElement(row, active, derivation);
      if (added === undefined) return;
      append(active, added.element, added);
    }
    for (const variable of variables) {
      const scope = this.#elements.get(variable.scopeKey);
      if (scope !== undefined) addVariable(scope, variable, derivation);
    }
    const facts = { tags: this.#process.tags, rootProcessInstanceKey };
    for (const searched of this.#elements.values()) {
      const step = await stepOf(searched, derivation);
      changeElement(searched.running, step);
      addWork(searched, facts, derivation);
      await countChildren(searched, derivation);
      if (step.state !== 'ELEMENT_ACTIVATED') continue;
      await reportMigratedLoop(searched, derivation);
      await addSubscriptions(searched, derivation);
      if (step.interruptingElementId === '') await addTokens(searched, derivation);
    }
    await reportCompensations(this.#process, derivation);
  }

  /**
   * Adds one element instance.
   * @param active the instances added so far, by model element
   */
  async #addElement(
    row: ElementInstance,
    active: ReadonlyMap<ExecutableProcess | FlowNode, readonly SearchedElement[]>,
    { resources, history, report }: Derivation,
  ): Promise<SearchedElement | undefined> {
    const { elementId, elementInstanceKey } = row;
    const bpmnElementType = BPMN_ELEMENT_TYPES.find((type) => type === row.type) ?? 'UNSPECIFIED';
    const element = resources.element({ ...this.#process, elementId, bpmnElementType });
    const candidates =
      element === undefined || element.elementType === 'PROCESS' ? [] : (active.get(element.flowScope) ?? []);
    if (candidates.length > 1 && !this.#scopes.has(elementInstanceKey)) {
      for (const candidate of candidates)
        for (const child of await history.childrenOf(candidate.keyText))
          this.#scopes.set(child.elementInstanceKey, candidate);
    }
    const scope = candidates.length > 1 ? this.#scopes.get(elementInstanceKey) : candidates[0];
    if (element === undefined || scope === undefined) {
      report(
        'not-at-rest',
        `Searches show '${elementId}' (${elementInstanceKey}) as active, but not the scope that contains it.`,
      );
      return undefined;
    }
    const value = {
      ...this.#process,
      elementId,
      bpmnElementType: element.elementType,
      bpmnEventType: element.eventType,
      flowScopeKey: scope.running.key,
      tags: [],
      businessId: '',
    };
    const added = this.#add(elementInstanceKey, value, element, row.startDate);
    scope.children.push(added);
    added.scope = scope;
    return added;
  }

  #add(
    keyText: string,
    value: ValueOf<'PROCESS_INSTANCE'>,
    element: ExecutableProcess | FlowNode,
    startDate: string,
  ): SearchedElement {
    const { jobs, subscriptions, userTasks, incidents, waitStates } = this.#rowsByElement;
    const searched = {
      running: this.#register(keyOf(keyText), value, startDate),
      keyText,
      startedMs: Date.parse(startDate),
      value,
      element,
      children: [],
      jobs: jobs.get(keyText) ?? [],
      subscriptions: subscriptions.get(keyText) ?? [],
      userTasks: userTasks.get(keyText) ?? [],
      incidents: incidents.get(keyText) ?? [],
      waitStates: waitStates.get(keyText) ?? [],
    };
    this.#elements.set(keyText, searched);
    return searched;
  }

  #register(key: Key, value: ValueOf<'PROCESS_INSTANCE'>, startDate: string): SearchedElement['running'] {
    const running = this.instances.ensureElement(key, value.processInstanceKey);
    running.instance = INSTANCE_ENTRIES.ELEMENT_INSTANCE.create({
      key,
      createdMs: Date.parse(startDate),
      value,
    });
    return running;
  }
}

/**
 * Derives the counters and flags that a multi-instance body or an ad-hoc sub-process keeps about its children. The inner
 * instances of a body are numbered in the order of their keys.
 */
async function countChildren(scope: SearchedElement, { history, report }: Derivation): Promise<void> {
  const { element, keyText, children, running } = scope;
  if (element.elementType === 'MULTI_INSTANCE_BODY') {
    const inner = await history.childrenOf(keyText);
    const numbers = new Map(inner.map(({ elementInstanceKey }, index) => [elementInstanceKey, index + 1]));
    for (const child of children)
      changeElement(child.running, { loopCounter: numbers.get(child.keyText) ?? 0 });
    changeElement(running, {
      loopCounter: inner.length,
      completedChildren: inner.filter(({ state }) => state === 'COMPLETED').length,
      terminatedChildren: inner.filter(({ state }) => state === 'TERMINATED').length,
    });
  } else if (
    element.elementType === 'AD_HOC_SUB_PROCESS' &&
    running.instance?.state === 'ELEMENT_COMPLETING'
  ) {
    const hasCondition = element.implementation === 'job' || element.completionCondition !== undefined;
    changeElement(running, { completionConditionFulfilled: hasCondition });
  } else if (element.elementType === 'AD_HOC_SUB_PROCESS' && children.length > 0) {
    const waitsAfterDecision =
      element.implementation === 'job' ||
      (element.completionCondition !== undefined && !element.cancelRemainingInstances);
    if (waitsAfterDecision && (await history.childrenOf(keyText)).length > children.length)
      report(
        'derived-completion',
        `Searches do not show whether ${nameOf(scope)} is to complete with its last child. It decides again.`,
      );
  }
}

async function reportCompensations(
  { processDefinitionKey }: ValueOf<'PROCESS_INSTANCE'>,
  { model, history, report }: Derivation,
): Promise<void> {
  const compensable = model.elements.filter(
    (element) => 'compensations' in element && element.compensations.length > 0,
  );
  if (compensable.length === 0) return;
  const completed = (await history.elements()).find(
    (row) =>
      row.state === 'COMPLETED' &&
      // An activity that completed before a migration may have had a different ID then. So every such activity is treated as
      // possibly compensable.
      (compensable.some(({ id }) => id === row.elementId) ||
        (keyOf(row.processDefinitionKey) !== processDefinitionKey && /TASK|PROCESS|CALL/.test(row.type))),
  );
  if (completed !== undefined)
    report(
      'unsearchable-state',
      `'${completed.elementId}' has completed, and searches do not show whether it can still be compensated.`,
    );
}

function byElement<Row extends { readonly elementInstanceKey: string | null }>(
  rows: readonly Row[],
): ReadonlyMap<string | null, readonly Row[]> {
  return Map.groupBy(rows, ({ elementInstanceKey }) => elementInstanceKey);
}
