/**
 * Reconstructs element instances, their tokens and their event triggers by applying exported records one by one (spec 10 §2.5,
 * spec 11 §11.2).
 */
import type { ExecutableProcess, FlowNode } from '@grevy/bpmn';
import { compareStoredText, joinsTokens } from '@grevy/engine';
import {
  documentFromEntries,
  INSTANCE_ENTRIES,
  type Key,
  keyToText,
  NO_KEY,
  type ValueOf,
} from '@grevy/protocol';
import {
  changeElement,
  deleteEntry,
  entriesOfType,
  getEntry,
  NO_PATHS,
  putEntry,
  type RunningElement,
} from '../running-instances.js';
import type { EventOf, FoldedState } from './folded-state.js';
import { migrateStartReceipts } from './message-receipts.js';

type Event = EventOf<'PROCESS_INSTANCE'>;
type Value = ValueOf<'PROCESS_INSTANCE'>;

export function foldProcessInstance(state: FoldedState, event: Event): void {
  const { key, intent, value } = event;
  const { instances } = state;
  const scope = instances.element(value.flowScopeKey);
  const isAboutScope = intent === 'ELEMENT_ACTIVATING' || value.bpmnElementType === 'SEQUENCE_FLOW';
  const knownKey = isAboutScope ? value.flowScopeKey : key;
  if (knownKey !== NO_KEY && instances.element(knownKey)?.instance === undefined) {
    instances.reportGap(value, `the start of the element instance ${keyToText(knownKey)}`);
  }
  switch (intent) {
    case 'SEQUENCE_FLOW_TAKEN':
      return addTokens(scope, value.elementId, 1);
    case 'SEQUENCE_FLOW_DELETED':
      return addTokens(scope, value.elementId, -1);
    case 'ELEMENT_ACTIVATING':
      return activating(state, event, scope);
    case 'ELEMENT_ACTIVATED':
      return changeElement(instances.element(key), { state: intent, startedListeners: 0 });
    case 'ELEMENT_COMPLETING':
      return changeElement(instances.element(key), { state: intent });
    case 'ELEMENT_TERMINATING': {
      const hasListeners = (state.resources.element(value)?.listeners.cancel.length ?? 0) > 0;
      return changeElement(instances.element(key), {
        state: intent,
        ...(hasListeners && { startedListeners: 0 }),
      });
    }
    case 'ELEMENT_COMPLETED':
    case 'ELEMENT_TERMINATED':
      return ended(state, event, scope);
    case 'ELEMENT_MIGRATED':
      return migrated(state, instances.element(key), value, scope);
    default:
      return intent satisfies never;
  }
}

function activating(
  state: FoldedState,
  { key, value, timestamp }: Event,
  scope: RunningElement | undefined,
): void {
  const running = state.instances.ensureElement(key, value.processInstanceKey);
  const isInner = scope?.instance?.value.bpmnElementType === 'MULTI_INSTANCE_BODY';
  const loopCounter = isInner ? (scope.instance?.loopCounter ?? 0) + 1 : 0;
  if (isInner) changeElement(scope, { loopCounter });
  running.instance = INSTANCE_ENTRIES.ELEMENT_INSTANCE.create({
    key,
    createdMs: timestamp,
    value: withoutPaths(value),
    state: 'ELEMENT_ACTIVATING',
    loopCounter,
    activeSequenceFlows: 0,
    terminateAfterElementIds: running.terminateAfterElementIds ?? [],
  });
  const element = state.resources.element(value);
  if (scope === undefined || isInner) return;
  const isRequested = takeRequest(state, scope, value.elementId);
  if (element === undefined || element.elementType === 'PROCESS') return;
  if (
    element.elementType === 'PARALLEL_GATEWAY' &&
    !isRequested &&
    element.incoming.some(({ id }) => getEntry(scope, 'WAITING_TOKENS', id) === undefined)
  )
    state.instances.report(
      value.processInstanceKey,
      'unseen-state',
      `The records do not show what has activated '${element.id}', and so which tokens wait there.`,
    );
  if (element.elementType === 'EVENT_SUB_PROCESS' && element.startEvent.interrupting)
    dropTokens(scope, state.resources.model(value.processDefinitionKey));
  else consumeTokens(scope, element, isRequested);
  if (element.elementType === 'EVENT_SUB_PROCESS' && isRequested)
    running.requestedElementIds = [element.startEvent.id];
  if (element.elementType === 'START_EVENT' && element.flowScope.elementType === 'EVENT_SUB_PROCESS') {
    const enclosing = state.instances.element(scope.instance?.value.flowScopeKey ?? NO_KEY);
    // Mark the enclosing scope as interrupted when an interrupting start event is activated. The PROCESS_EVENT record would show
    // the interruption too, but exporters omit that record by default.
    if (element.interrupting && !isRequested && scope.restored === undefined)
      changeElement(enclosing, { interruptingElementId: element.flowScope.id });
    adoptTrigger(enclosing, running, element.id);
  }
}

/**
 * Consumes a client's request to activate the element, and returns whether there was one. Such an element takes no token from a
 * sequence flow.
 */
function takeRequest({ instances }: FoldedState, scope: RunningElement, elementId: string): boolean {
  for (const { requestedElementIds = [] } of [scope, instances.element(scope.processInstanceKey) ?? scope]) {
    const index = requestedElementIds.indexOf(elementId);
    if (index >= 0) return requestedElementIds.splice(index, 1).length > 0;
  }
  return false;
}

/**
 * Removes the tokens that an activated element consumes (spec 10 §2.5). A joining gateway takes one token from each incoming
 * flow, and any other element takes a single token. An element that a client activates takes no token, but still lowers the
 * scope's count of active flows, as in the source system.
 */
function consumeTokens(scope: RunningElement, element: FlowNode, isRequested: boolean): void {
  const arrived = isRequested
    ? []
    : element.incoming.filter(({ id }) => getEntry(scope, 'WAITING_TOKENS', id) !== undefined);
  const taken = joinsTokens(element) ? arrived : arrived.slice(0, 1);
  for (const { id } of taken) addTokens(scope, id, -1);
  const needsNoToken =
    element.elementType === 'EVENT_SUB_PROCESS' ||
    (element.elementType === 'INTERMEDIATE_CATCH_EVENT' && element.isBehindEventBasedGateway) ||
    (element.incoming.length === 0 && !isRequested);
  const counted = needsNoToken ? 0 : element.elementType === 'PARALLEL_GATEWAY' ? element.incoming.length : 1;
  countTokens(scope, Math.min(0, taken.length - counted));
}

function countTokens(scope: RunningElement, added: number): void {
  if (added !== 0)
    changeElement(scope, {
      activeSequenceFlows: Math.max(0, (scope.instance?.activeSequenceFlows ?? 0) + added),
    });
}

function addTokens(scope: RunningElement | undefined, sequenceFlowId: string, added: number): void {
  if (scope === undefined) return;
  countTokens(scope, added);
  const count = (getEntry(scope, 'WAITING_TOKENS', sequenceFlowId)?.count ?? 0) + added;
  if (count <= 0) deleteEntry(scope, 'WAITING_TOKENS', sequenceFlowId);
  else putEntry(scope, { type: 'WAITING_TOKENS', value: { scopeKey: scope.key, sequenceFlowId, count } });
}

/**
 * Drops the tokens on the sequence flows of a scope.
 * @param model if given, the tokens at parallel gateways are kept, unless the process has an inclusive join. They can move again
 * if a client has activated the interrupting event sub-process.
 */
function dropTokens(scope: RunningElement, model?: ExecutableProcess): void {
  for (const { sequenceFlowId } of entriesOfType(scope, 'WAITING_TOKENS')) {
    const flow = model?.hasInclusiveJoin === false ? model.elementsById.get(sequenceFlowId) : undefined;
    if (flow?.elementType !== 'SEQUENCE_FLOW' || !joinsTokens(flow.target))
      deleteEntry(scope, 'WAITING_TOKENS', sequenceFlowId);
  }
  changeElement(scope, { activeSequenceFlows: 0 });
  delete scope.requestedElementIds;
}

/**
 * Moves an event trigger from the enclosing scope to the start event of an event sub-process. The source writes no record for
 * this.
 */
function adoptTrigger(
  enclosing: RunningElement | undefined,
  startEvent: RunningElement,
  elementId: string,
): void {
  const trigger = entriesOfType(enclosing, 'EVENT_TRIGGER').find(
    ({ targetElementId }) => targetElementId === elementId,
  );
  if (trigger === undefined) return;
  deleteEntry(enclosing, 'EVENT_TRIGGER', trigger.key);
  putEntry(startEvent, { type: 'EVENT_TRIGGER', value: { ...trigger, scopeKey: startEvent.key } });
}

function ended(state: FoldedState, event: Event, scope: RunningElement | undefined): void {
  const { key, intent, value } = event;
  const isCompleted = intent === 'ELEMENT_COMPLETED';
  if (isCompleted && value.bpmnElementType === 'PROCESS') storeResultOfCalledProcess(state, event);
  state.instances.removeElement(key);
  if (scope?.instance === undefined) return;
  const { value: scopeValue, completedChildren, terminatedChildren } = scope.instance;
  if (scopeValue.bpmnElementType === 'MULTI_INSTANCE_BODY') {
    changeElement(
      scope,
      isCompleted
        ? { completedChildren: completedChildren + 1 }
        : { terminatedChildren: terminatedChildren + 1 },
    );
  } else if (isCompleted && value.bpmnElementType === 'END_EVENT' && value.bpmnEventType === 'TERMINATE') {
    dropTokens(scope);
    changeElement(scope, { interruptingElementId: value.elementId });
  }
}

/**
 * Stores the variables of a called process as the event trigger of its call activity. The source writes no record for this (spec
 * 13 §8.4).
 */
function storeResultOfCalledProcess({ instances, resources }: FoldedState, { key, value }: Event): void {
  const caller = instances.element(value.parentElementInstanceKey);
  const activity = caller?.instance && resources.element(caller.instance.value);
  if (caller?.instance === undefined || activity?.elementType !== 'CALL_ACTIVITY') return;
  const { outputMappings, propagateAllChildVariables, listeners } = activity;
  // Nothing reads the called process's result if the call activity has no output mappings, no variable propagation and no end
  // listeners. The result then need not be stored.
  if (outputMappings === undefined && !propagateAllChildVariables && listeners.end.length === 0) return;
  const result = entriesOfType(instances.element(key), 'VARIABLE')
    .map((entry) => entry.value)
    .sort((a, b) => compareStoredText(a.name, b.name));
  const variables = documentFromEntries(result.map((variable) => [variable.name, variable.value]));
  putEntry(caller, {
    type: 'EVENT_TRIGGER',
    value: INSTANCE_ENTRIES.EVENT_TRIGGER.create({
      key,
      scopeKey: caller.key,
      targetElementId: activity.id,
      variables,
    }),
  });
}

function migrated(
  state: FoldedState,
  element: RunningElement | undefined,
  value: Value,
  scope: RunningElement | undefined,
): void {
  if (element?.instance === undefined) return;
  const { instances, resources } = state;
  const { elementId: sourceId, bpmnProcessId: sourceProcessId } = element.instance.value;
  if (value.bpmnElementType === 'PROCESS') migrateStartReceipts(state, sourceProcessId, value);
  const [from, to] = [resources.element(element.instance.value), resources.element(value)];
  const { businessIdAssignmentKey } = element.instance.value;
  changeElement(element, { value: { ...withoutPaths(value), businessIdAssignmentKey } });
  // A triggered event sub-process that has not started yet keeps its trigger in the enclosing scope. Update the start event's id
  // in that trigger.
  if (
    scope !== undefined &&
    from?.elementType === 'EVENT_SUB_PROCESS' &&
    to?.elementType === 'EVENT_SUB_PROCESS'
  )
    renameTriggers(scope, (id) => (id === from.startEvent.id ? to.startEvent.id : id));
  if (scope?.instance?.interruptingElementId === sourceId)
    changeElement(scope, { interruptingElementId: value.elementId });
  renameTriggers(element, (id) => (id === sourceId ? value.elementId : id));
  if (keepsRereadingInput(element, from, to))
    instances.report(
      value.processInstanceKey,
      'migrated-loop',
      `'${value.elementId}' began in a model that reads the input collection for each item, and was migrated to one that reads it once.`,
    );
}

/**
 * Whether a migrated multi-instance activity still evaluates its input collection for every item, although its new model
 * evaluates it only once. That happens if the migration left the expression unchanged. After an import, the activity would behave
 * differently, because it would follow the new model (spec 30 §8.3).
 */
function keepsRereadingInput(
  body: RunningElement,
  from: ExecutableProcess | FlowNode | undefined,
  to: ExecutableProcess | FlowNode | undefined,
): boolean {
  if (from?.elementType !== 'MULTI_INSTANCE_BODY' || to?.elementType !== 'MULTI_INSTANCE_BODY') return false;
  return (
    body.instance?.state === 'ELEMENT_ACTIVATED' &&
    getEntry(body, 'INPUT_COLLECTION', '') === undefined &&
    !from.loop.readsInputOnce &&
    to.loop.readsInputOnce &&
    from.loop.inputCollection.text === to.loop.inputCollection.text
  );
}

function renameTriggers(element: RunningElement, renamed: (id: string) => string): void {
  for (const trigger of entriesOfType(element, 'EVENT_TRIGGER'))
    putEntry(element, {
      type: 'EVENT_TRIGGER',
      value: { ...trigger, targetElementId: renamed(trigger.targetElementId) },
    });
}

/**
 * Applies a migration record to the reconstructed state. The process instance stores the ids of some inactive elements, for
 * example in runtime instructions. No ELEMENT_MIGRATED record covers those ids, so they are mapped here.
 */
export function foldMigration(
  { instances }: FoldedState,
  { intent, value }: EventOf<'PROCESS_INSTANCE_MIGRATION'>,
): void {
  const root = instances.element(value.processInstanceKey);
  if (intent !== 'MIGRATED' || root?.instance === undefined) return;
  const renamed = (id: string) =>
    value.mappingInstructions.find(({ sourceElementId }) => sourceElementId === id)?.targetElementId ?? id;
  changeElement(root, { terminateAfterElementIds: root.instance.terminateAfterElementIds.map(renamed) });
  if (root.instance.state === 'ELEMENT_ACTIVATING') renameTriggers(root, renamed);
}

export function foldModification(
  { instances, resources }: FoldedState,
  { value }: EventOf<'PROCESS_INSTANCE_MODIFICATION'>,
): void {
  const root = instances.element(value.processInstanceKey)?.instance;
  const model = root && resources.model(root.value.processDefinitionKey);
  for (const { elementId, ancestorScopeKeys } of value.activateInstructions) {
    for (const scopeKey of ancestorScopeKeys)
      changeElement(instances.element(scopeKey), { interruptingElementId: '' });
    // If a modification moves a token to a joining gateway, the record lists an incoming sequence flow instead. Skip it, because
    // a separate record reports that the flow was taken (ADR 221).
    if (model?.elementsById.get(elementId)?.elementType === 'SEQUENCE_FLOW') continue;
    // The innermost scope has the highest key, because it is younger than its enclosing scopes.
    const scopeKey = ancestorScopeKeys.reduce((a: Key, b) => (b > a ? b : a), value.processInstanceKey);
    request(instances.element(scopeKey), elementId);
  }
}

export function foldCreation(
  { instances, resources }: FoldedState,
  { value }: EventOf<'PROCESS_INSTANCE_CREATION'>,
): void {
  const { processInstanceKey, startInstructions, runtimeInstructions } = value;
  if (startInstructions.length + runtimeInstructions.length === 0) return;
  const root = instances.ensureElement(processInstanceKey, processInstanceKey);
  const model = resources.model(value.processDefinitionKey);
  // If a start instruction targets a joining gateway, the record lists an incoming sequence flow instead. Skip it, because a
  // separate record reports that the flow was taken (spec 10 §3.3).
  for (const { elementId } of startInstructions)
    if (model?.elementsById.get(elementId)?.elementType !== 'SEQUENCE_FLOW') request(root, elementId);
  const terminateAfterElementIds = runtimeInstructions.map(({ afterElementId }) => afterElementId);
  if (root.instance === undefined) root.terminateAfterElementIds = terminateAfterElementIds;
  else changeElement(root, { terminateAfterElementIds });
}

export function foldBusinessId(
  { instances }: FoldedState,
  { key, value }: EventOf<'PROCESS_INSTANCE_BUSINESS_ID'>,
): void {
  const root = instances.element(value.processInstanceKey);
  if (root?.instance !== undefined)
    changeElement(root, {
      value: { ...root.instance.value, businessId: value.businessId, businessIdAssignmentKey: key },
    });
}

function request(scope: RunningElement | undefined, elementId: string): void {
  if (scope !== undefined) (scope.requestedElementIds ??= []).push(elementId);
}

/**
 * Applies a PROCESS_EVENT record, which reports a triggered BPMN event, to the reconstructed state. For a start event, the
 * record's scope is the process definition, but the trigger is stored with the new process instance.
 */
export function foldProcessEvent(state: FoldedState, { key, intent, value }: EventOf<'PROCESS_EVENT'>): void {
  const { instances, resources } = state;
  const { scopeKey, processDefinitionKey, processInstanceKey, targetElementId, variables } = value;
  const isStart = scopeKey === processDefinitionKey;
  if (intent === 'TRIGGERED')
    return deleteEntry(instances.element(isStart ? processInstanceKey : scopeKey), 'EVENT_TRIGGER', key);
  const scope = isStart
    ? instances.ensureElement(processInstanceKey, processInstanceKey)
    : instances.element(scopeKey);
  if (scope === undefined) return;
  putEntry(scope, {
    type: 'EVENT_TRIGGER',
    value: INSTANCE_ENTRIES.EVENT_TRIGGER.create({ key, scopeKey: scope.key, targetElementId, variables }),
  });
  const target = resources.model(processDefinitionKey)?.elementsById.get(targetElementId);
  if (
    target?.elementType === 'START_EVENT' &&
    target.flowScope.elementType === 'EVENT_SUB_PROCESS' &&
    target.interrupting
  )
    changeElement(scope, { interruptingElementId: target.flowScope.id });
}

/**
 * Applies the record with a multi-instance body's input collection to the reconstructed state. Grevy omits the items if they do
 * not fit into a record (ADR 271), and the import then evaluates the collection again.
 */
export function foldInputCollection(
  { instances }: FoldedState,
  { key: scopeKey, value }: EventOf<'MULTI_INSTANCE'>,
): void {
  const body = instances.ensureElement(scopeKey, value.processInstanceKey);
  const entry = INSTANCE_ENTRIES.INPUT_COLLECTION.create({ scopeKey, items: value.inputCollection });
  if (entry.items.length === 0) deleteEntry(body, 'INPUT_COLLECTION', '');
  else putEntry(body, { type: 'INPUT_COLLECTION', value: entry });
}

function withoutPaths(value: Value): Value {
  return value.elementInstancePath.length === 0 ? value : { ...value, ...NO_PATHS };
}
