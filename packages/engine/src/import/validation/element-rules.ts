/** Checks that the element instances of a hierarchy form one tree that agrees with the models (spec 37 §5). */
import type { ExecutableProcess, FlowNode } from '@grevy/bpmn';
import {
  elementsFromRoot,
  keyToText,
  NO_KEY,
  parentKeyOf,
  type ImportedElementInstance,
  type Key,
} from '@grevy/protocol';
import { DEFAULT_MAX_CALL_DEPTH } from '../../limits.js';
import type { FindingKind } from '../findings.js';
import { differingOwnerField, isContainer, type Hierarchy, type Node } from './hierarchy.js';
import { areDates } from './source-values.js';

/** Fills `hierarchy.nodes`. It stops at the first finding, because the elements below would only repeat it. */
export function checkElements(hierarchy: Hierarchy): void {
  const { rootKey, entries, nodes, findings } = hierarchy;
  const handlerKeys = new Set(
    entries.flatMap(({ type, value }) =>
      type === 'COMPENSATION_SUBSCRIPTION' ? [value.value.compensationHandlerInstanceKey] : [],
    ),
  );
  for (const entry of elementsFromRoot(rootKey, entries)) {
    const node = nodeOf(hierarchy, entry, handlerKeys);
    if (node === undefined || findings.isRejected) return;
    nodes.set(entry.key, node);
  }
  if (nodes.size === 0)
    return findings.add('inconsistent-entry', 'The hierarchy', rootKey, 'lacks its root instance');
  for (const { type, value } of entries) {
    if (type !== 'ELEMENT_INSTANCE' || nodes.has(value.key)) continue;
    const kind = value.value.bpmnElementType === 'PROCESS' ? 'broken-call-link' : 'inconsistent-entry';
    hierarchy.report(
      kind,
      value,
      `belongs to ${keyToText(parentKeyOf(value))}, which is not in the hierarchy`,
    );
  }
}

function nodeOf(
  hierarchy: Hierarchy,
  entry: ImportedElementInstance,
  handlerKeys: ReadonlySet<Key>,
): Node | undefined {
  const { state, nodes, rootKey } = hierarchy;
  const { key, value } = entry;
  const reject = (kind: FindingKind, problem: string): undefined => {
    hierarchy.report(kind, entry, problem);
  };
  // The element instance's key must also differ from all process definition keys. Timers and subscriptions store their owner's
  // key in one field, and the owner may be an element instance or a process definition.
  const isInState =
    state.elementInstances.has(key) ||
    state.processDefinitions.has(key) ||
    state.compensationSubscriptions.completedActivityId(key) !== undefined;
  if (!hierarchy.claimKey('The element instance', key, isInState)) return undefined;

  const definition = state.processDefinitions.get(value.processDefinitionKey)?.value;
  if (definition?.tenantId !== value.tenantId) {
    const problem = `needs the process definition ${keyToText(value.processDefinitionKey)}, which its tenant does not have`;
    return reject('unknown-definition', problem);
  }
  if (definition.bpmnProcessId !== value.bpmnProcessId || definition.version !== value.version)
    return reject('inconsistent-entry', 'has another process id or version than its definition');

  const process = state.processModel(value.processDefinitionKey);
  const element = elementIn(process, value);
  if (element === undefined) {
    const problem = `is of type ${value.bpmnElementType}, but the process '${process.id}' has no such element`;
    return reject('model-mismatch', problem);
  }

  const parent = key === rootKey ? undefined : nodes.get(parentKeyOf(entry));
  const isProcess = element.elementType === 'PROCESS';
  const node: Node = {
    entry,
    process,
    element,
    callDepth: (parent?.callDepth ?? 0) + Number(isProcess),
    children: [],
  };
  if (isProcess) checkProcessInstance(hierarchy, node, parent);
  else checkPlace(hierarchy, node, element, parent, handlerKeys.has(key));
  checkOwnFields(hierarchy, node);
  return node;
}

function elementIn(
  process: ExecutableProcess,
  value: ImportedElementInstance['value'],
): Node['element'] | undefined {
  const { elementId, bpmnElementType, bpmnEventType } = value;
  const found =
    bpmnElementType === 'PROCESS' && elementId === process.id ? process : process.elementsById.get(elementId);
  if (found === undefined || found.elementType === 'SEQUENCE_FLOW') return undefined;
  const isInner = found.elementType === 'MULTI_INSTANCE_BODY' && bpmnElementType !== 'MULTI_INSTANCE_BODY';
  const element = isInner ? found.innerActivity : found;
  // Zeebe's versions differ in the event type that they record for an element. Only TERMINATE and LINK affect execution, so only
  // these are compared.
  const agrees = (['TERMINATE', 'LINK'] as const).every(
    (type) => (bpmnEventType === type) === (element.eventType === type),
  );
  return element.elementType === bpmnElementType && agrees ? element : undefined;
}

function checkProcessInstance(hierarchy: Hierarchy, node: Node, caller: Node | undefined): void {
  const { entry } = node;
  const { key, value } = entry;
  const { environment } = hierarchy;
  if (value.processInstanceKey !== key || value.flowScopeKey !== NO_KEY)
    return hierarchy.report(
      'inconsistent-entry',
      entry,
      'is a process, but lies in another process instance',
    );
  if (caller === undefined) {
    if (value.parentElementInstanceKey !== NO_KEY || value.parentProcessInstanceKey !== NO_KEY)
      return hierarchy.report(
        'broken-call-link',
        entry,
        'was called by an instance that is not in the hierarchy',
      );
    return;
  }
  const { processInstanceKey, tenantId } = caller.entry.value;
  const isLinked = processInstanceKey === value.parentProcessInstanceKey && tenantId === value.tenantId;
  if (caller.element.elementType !== 'CALL_ACTIVITY' || caller.called !== undefined || !isLinked)
    return hierarchy.report(
      'broken-call-link',
      entry,
      `cannot have been called by ${keyToText(caller.entry.key)}`,
    );
  caller.called = node;
  const { maxCallDepth = DEFAULT_MAX_CALL_DEPTH } = environment.limits;
  if (caller.callDepth > maxCallDepth)
    hierarchy.report('call-depth', entry, `is more than ${maxCallDepth} calls deep`);
}

/**
 * Checks that an element instance lies in the right scope.
 * @param isHandler whether it is a compensation handler, which runs in the scope of its throw event, wherever it is drawn
 */
function checkPlace(
  hierarchy: Hierarchy,
  node: Node,
  element: FlowNode,
  scope: Node | undefined,
  isHandler: boolean,
): void {
  const { entry } = node;
  if (scope === undefined)
    return hierarchy.report('inconsistent-entry', entry, 'is the root, but no process');
  const differing = differingOwnerField(entry.value, scope.entry.value);
  if (differing !== undefined)
    return hierarchy.report('inconsistent-entry', entry, `has another ${differing} than its scope`);

  const instance = hierarchy.nodes.get(entry.value.processInstanceKey)?.entry.value;
  const hasOwnCaller = (['parentProcessInstanceKey', 'parentElementInstanceKey'] as const).some(
    (name) => entry.value[name] !== NO_KEY && entry.value[name] !== instance?.[name],
  );
  if (hasOwnCaller)
    return hierarchy.report('broken-call-link', entry, 'has another caller than its process instance');

  const isLoop = [scope.element, element.flowScope].some(
    ({ elementType }) => elementType === 'MULTI_INSTANCE_BODY',
  );
  if (element.flowScope !== scope.element && !(isHandler && isContainer(scope.element) && !isLoop))
    return hierarchy.report(
      'model-mismatch',
      entry,
      `lies in '${scope.element.id}', but is drawn in '${element.flowScope.id}'`,
    );
  scope.children.push(node);
}

function checkOwnFields(hierarchy: Hierarchy, { entry, process, element }: Node): void {
  const { loopCounter, completedChildren, terminatedChildren, startedListeners, conditionalTriggers } = entry;
  const counters = [
    loopCounter,
    completedChildren,
    terminatedChildren,
    startedListeners,
    conditionalTriggers,
  ];
  if (Math.min(...counters, entry.value.loopCardinality, entry.createdMs) < 0 || !areDates(entry.createdMs))
    hierarchy.report('inconsistent-entry', entry, 'has a negative counter or an impossible start time');

  if (
    element.elementType !== 'PROCESS' &&
    (entry.terminateAfterElementIds.length > 0 || entry.isInterruptedByInstruction)
  )
    hierarchy.report('inconsistent-entry', entry, 'has runtime instructions, but is no process instance');

  const { suspendedMs } = entry;
  if (suspendedMs !== 0 && (element.elementType !== 'PROCESS' || suspendedMs < 0 || !areDates(suspendedMs)))
    hierarchy.report(
      'inconsistent-entry',
      entry,
      'is suspended, but is no process instance or has an impossible time',
    );

  if (entry.interruptingElementId === '') return;
  const cause = process.elementsById.get(entry.interruptingElementId);
  const interrupts =
    cause?.elementType === 'EVENT_SUB_PROCESS'
      ? cause.startEvent.interrupting
      : cause?.eventType === 'TERMINATE';
  if (!interrupts || cause?.flowScope !== element)
    hierarchy.report(
      'model-mismatch',
      entry,
      `cannot have been interrupted by '${entry.interruptingElementId}'`,
    );
}
