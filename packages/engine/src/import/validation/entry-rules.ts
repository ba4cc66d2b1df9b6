/** The rule for each entry that belongs to an element instance (spec 37 §5). An entry type that is missing here does not compile. */
import type { CatchEvent } from '@grevy/bpmn';
import {
  canonicalJson,
  documentEntries,
  NO_CATCH_EVENT_FOUND,
  NO_KEY,
  USER_TASK_PRIORITY,
  userTaskOfHeaders,
  utf8Size,
  type EntryOf,
  type InstanceEntry,
  type JsonDocument,
  type Key,
  type UserTaskAttributes,
} from '@grevy/protocol';
import { catchEventsOf } from '../../behaviours/events/event-subscriptions.js';
import { IMPORT_PAGE_BATCH_SHARE, MAX_IMPORTED_TOKENS } from '../../limits.js';
import { joinsTokens } from '../../state/taken-sequence-flows.js';
import { checkCompensation } from './compensation-rules.js';
import { differingOwnerField, type Hierarchy, type Node, type OwnerFields } from './hierarchy.js';
import { areDates, keyViolation } from './source-values.js';

type Rules = { readonly [T in InstanceEntry['type']]: (hierarchy: Hierarchy, entry: EntryOf<T>) => void };

export function checkEntry<T extends InstanceEntry['type']>(
  hierarchy: Hierarchy,
  type: T,
  entry: EntryOf<T>,
): void {
  RULES[type](hierarchy, entry);
}

const RULES: Rules = {
  // There is nothing to check, because element-rules.ts has already validated the element instances.
  ELEMENT_INSTANCE: () => undefined,

  WAITING_TOKENS(hierarchy, { scopeKey, sequenceFlowId, count }) {
    const node = hierarchy.ownerOf('The entry of the tokens in scope', scopeKey, scopeKey, {});
    if (node === undefined) return;
    const flow = node.process.elementsById.get(sequenceFlowId);
    if (flow?.elementType !== 'SEQUENCE_FLOW' || flow.flowScope !== node.element)
      hierarchy.report('model-mismatch', node.entry, `has no sequence flow '${sequenceFlowId}'`);
    else if (!joinsTokens(flow.target))
      hierarchy.report('not-at-rest', node.entry, `has a token on its way over '${sequenceFlowId}'`);
    else if (count < 1 || count > MAX_IMPORTED_TOKENS || node.tokens?.has(sequenceFlowId) === true)
      hierarchy.report(
        'inconsistent-entry',
        node.entry,
        `must have one count from 1 to ${MAX_IMPORTED_TOKENS} for '${sequenceFlowId}'`,
      );
    else (node.tokens ??= new Map()).set(sequenceFlowId, count);
  },

  INPUT_COLLECTION(hierarchy, entry) {
    const node = hierarchy.ownerOf('The input collection of', entry.scopeKey, entry.scopeKey, {});
    if (node === undefined) return;
    if (node.element.elementType !== 'MULTI_INSTANCE_BODY' || node.inputCollection !== undefined)
      hierarchy.report('inconsistent-entry', node.entry, 'cannot have this input collection');
    else if (!entry.items.every(isCanonicalJson))
      hierarchy.report('inconsistent-entry', node.entry, 'has an item that is not JSON without white space');
    else node.inputCollection = entry;
  },

  VARIABLE(hierarchy, entry) {
    const { key, value } = entry;
    const { processInstanceKey, tenantId } = value;
    const isInState = hierarchy.state.variables.singles.has(key);
    const node = ownerOfEntity(hierarchy, 'The variable', entry, isInState, value.scopeKey, {
      processInstanceKey,
      tenantId,
    });
    if (node !== undefined && !hierarchy.claimName('VARIABLE', value.scopeKey, value.name))
      hierarchy.report('inconsistent-entry', node.entry, `has two variables named '${value.name}'`);
  },

  JOB(hierarchy, entry) {
    const { key } = entry;
    const node = elementOfEntity(hierarchy, 'The job', entry, isWorkKey(hierarchy, key));
    if (node === undefined) return;
    const violation = jobViolation(hierarchy, node, entry);
    if (violation !== undefined) hierarchy.findings.add('inconsistent-entry', 'The job', key, violation);
    node.job = entry;
  },

  USER_TASK(hierarchy, entry) {
    const { key } = entry;
    const node = elementOfEntity(hierarchy, 'The user task', entry, isWorkKey(hierarchy, key));
    if (node === undefined) return;
    const violation = userTaskViolation(hierarchy, node, entry);
    if (violation !== undefined)
      hierarchy.findings.add('inconsistent-entry', 'The user task', key, violation);
    node.userTask = entry;
  },

  INCIDENT(hierarchy, entry) {
    const { key, value } = entry;
    const node = elementOfEntity(hierarchy, 'The incident', entry, hierarchy.state.incidents.has(key));
    if (node === undefined) return;
    const place = value.jobKey === NO_KEY ? 'incident' : 'jobIncident';
    if (node[place] !== undefined) hierarchy.report('inconsistent-entry', node.entry, 'has two incidents');
    else if (![node.element.id, NO_CATCH_EVENT_FOUND].includes(value.elementId))
      hierarchy.findings.add(
        'inconsistent-entry',
        'The incident',
        key,
        'has another elementId than its element instance',
      );
    node[place] = entry;
  },

  TIMER(hierarchy, entry) {
    const { key, value } = entry;
    const node = elementOfEntity(hierarchy, 'The timer', entry, hierarchy.state.timers.table.has(key));
    if (node === undefined) return;
    subscribe(hierarchy, node, 'TIMER', value.targetElementId);
    if (!areDates(value.dueDate))
      hierarchy.findings.add('inconsistent-entry', 'The timer', key, 'has an impossible due date');
  },

  MESSAGE_SUBSCRIPTION(hierarchy, entry) {
    const { key, value } = entry;
    const isInState = hierarchy.state.processMessageSubscriptions.table.has(key);
    const node = elementOfEntity(hierarchy, 'The message subscription', entry, isInState);
    if (node === undefined) return;
    subscribe(hierarchy, node, 'MESSAGE', value.elementId);
    // Reject a very long message name or correlation key now. When the import is finished, the engine must open each
    // subscription, and two copies of the subscription may then have to fit into one record batch.
    const { maxBatchBytes } = hierarchy.environment.limits;
    if (utf8Size(value.messageName + value.correlationKey) > maxBatchBytes * IMPORT_PAGE_BATCH_SHARE)
      hierarchy.findings.add(
        'too-large',
        'The message subscription',
        key,
        'has too long a name or correlation key',
      );
    if (!hierarchy.claimName('MESSAGE_SUBSCRIPTION', value.elementInstanceKey, value.messageName))
      hierarchy.report(
        'inconsistent-entry',
        node.entry,
        `waits twice for the message '${value.messageName}'`,
      );
  },

  SIGNAL_SUBSCRIPTION(hierarchy, entry) {
    const { key, value } = entry;
    const isInState = hierarchy.state.signalSubscriptions.table.has(key);
    const node = ownerOfEntity(
      hierarchy,
      'The signal subscription',
      entry,
      isInState,
      value.catchEventInstanceKey,
      value,
    );
    if (node === undefined) return;
    subscribe(hierarchy, node, 'SIGNAL', value.catchEventId);
    if (!hierarchy.claimName('SIGNAL_SUBSCRIPTION', value.catchEventInstanceKey, value.signalName))
      hierarchy.report('inconsistent-entry', node.entry, `waits twice for the signal '${value.signalName}'`);
  },

  CONDITIONAL_SUBSCRIPTION(hierarchy, entry) {
    const { key, value } = entry;
    const isInState = hierarchy.state.conditionalSubscriptions.table.has(key);
    const node = elementOfEntity(hierarchy, 'The conditional subscription', entry, isInState);
    if (node === undefined) return;
    subscribe(hierarchy, node, 'CONDITIONAL', value.catchEventId);
    if (value.scopeKey !== value.elementInstanceKey)
      hierarchy.report(
        'inconsistent-entry',
        node.entry,
        'has a condition that is evaluated in another scope',
      );
  },

  COMPENSATION_SUBSCRIPTION(hierarchy, entry) {
    const isInState = hierarchy.state.compensationSubscriptions.table.has(entry.key);
    const { value } = entry;
    const instance = ownerOfEntity(
      hierarchy,
      'The compensation subscription',
      entry,
      isInState,
      value.processInstanceKey,
      value,
    );
    if (instance !== undefined) checkCompensation(hierarchy, instance, entry);
  },

  EVENT_TRIGGER(hierarchy, { key, scopeKey, targetElementId }) {
    const { state, environment } = hierarchy;
    // `claimKey` is not used here, because it requires a unique key, and an event trigger may share its key with another entity.
    // For example, a called process returns its result in a trigger that has the key of the called instance.
    const violation = keyViolation(state, key, environment.partitionId);
    if (violation !== undefined) return hierarchy.findings.add('invalid-key', 'The event', key, violation);
    if (state.processStartTriggers.table.has(key) || !hierarchy.claimName('EVENT_TRIGGER', key, ''))
      return hierarchy.findings.add('key-taken', 'The event', key, 'has a key that is already in use');
    const node = hierarchy.ownerOf('The event', key, scopeKey, {});
    if (node === undefined) return;
    if (triggerTargetsOf(node).some(({ id }) => id === targetElementId))
      (node.triggeredElementIds ??= new Set()).add(targetElementId);
    else hierarchy.report('model-mismatch', node.entry, `cannot receive an event for '${targetElementId}'`);
  },
};

function ownerOfEntity(
  hierarchy: Hierarchy,
  subject: string,
  { key, createdMs }: { readonly key: Key; readonly createdMs: number },
  isInState: boolean,
  ownerKey: Key,
  named: OwnerFields,
): Node | undefined {
  if (createdMs < 0 || !areDates(createdMs))
    hierarchy.findings.add('inconsistent-entry', subject, key, 'has an impossible creation time');
  return hierarchy.claimKey(subject, key, isInState)
    ? hierarchy.ownerOf(subject, key, ownerKey, named)
    : undefined;
}

/** Validates an imported entity, such as a job, and returns the element instance that its `elementInstanceKey` refers to. */
function elementOfEntity(
  hierarchy: Hierarchy,
  subject: string,
  entry: EntryOf<
    'JOB' | 'USER_TASK' | 'INCIDENT' | 'TIMER' | 'MESSAGE_SUBSCRIPTION' | 'CONDITIONAL_SUBSCRIPTION'
  >,
  isInState: boolean,
): Node | undefined {
  return ownerOfEntity(hierarchy, subject, entry, isInState, entry.value.elementInstanceKey, entry.value);
}

/** Whether a job or a user task has this key. They must not share a key, because clients complete both with the same command. */
function isWorkKey({ state }: Hierarchy, key: Key): boolean {
  return state.jobs.has(key) || state.userTasks.native.has(key);
}

function subscribe(
  hierarchy: Hierarchy,
  node: Node,
  eventType: CatchEvent['eventType'],
  eventId: string,
): void {
  const event = catchEventsOf(node.element).find(({ id }) => id === eventId);
  if (event?.eventType !== eventType)
    hierarchy.report(
      'model-mismatch',
      node.entry,
      `has no ${eventType.toLowerCase()} event '${eventId}' to wait for`,
    );
  else if (node.subscribedEventIds?.has(eventId) === true)
    hierarchy.report('inconsistent-entry', node.entry, `waits twice for the event '${eventId}'`);
  else (node.subscribedEventIds ??= new Set()).add(eventId);
}

function triggerTargetsOf({ element }: Node): readonly { readonly id: string }[] {
  return [
    ...(element.elementType === 'PROCESS' ? element.startEvents : [element]),
    ...catchEventsOf(element),
    ...('boundaryEvents' in element ? element.boundaryEvents : []),
    ...('eventSubProcesses' in element ? element.eventSubProcesses.map(({ startEvent }) => startEvent) : []),
  ];
}

function jobViolation(hierarchy: Hierarchy, node: Node, job: EntryOf<'JOB'>): string | undefined {
  const { value, state, hasTaskAttributes, taskAttributes } = job;
  if (node.job !== undefined) return 'is the second job of its element instance';
  const hasLostId = state === 'ERROR_THROWN' && value.elementId === NO_CATCH_EVENT_FOUND;
  if (value.elementId !== node.element.id && !hasLostId)
    return 'has another elementId than its element instance';
  if (!areDates(value.deadline, value.recurringTime))
    return 'has an impossible deadline or end of its backoff';
  if (!areTextHeaders(value.customHeaders)) return 'has a header that is not a string';
  const ofHeaders = userTaskOfHeaders(value.customHeaders);
  if (!areTaskAttributes(ofHeaders) || (hasTaskAttributes && !areTaskAttributes(taskAttributes)))
    return 'has invalid candidates or an invalid priority';
  return isForeignForm(hierarchy, ofHeaders.formKey, value.tenantId)
    ? 'has a form of another tenant'
    : undefined;
}

function userTaskViolation(hierarchy: Hierarchy, node: Node, task: EntryOf<'USER_TASK'>): string | undefined {
  const { key, state, variableDocumentKey } = task;
  if (node.userTask !== undefined) return 'is the second task of its element instance';
  for (const value of state === 'CREATED' ? [task.value] : [task.value, task.changedValue]) {
    const isOwn =
      value.userTaskKey === key &&
      value.elementInstanceKey === node.entry.key &&
      value.elementId === node.element.id &&
      [NO_KEY, hierarchy.rootKey].includes(value.rootProcessInstanceKey) &&
      differingOwnerField(value, node.entry.value) === undefined;
    if (!isOwn) return 'has a value, or a changed value, that names another task or element instance';
    if (!areTextHeaders(value.customHeaders)) return 'has a header that is not a string';
    if (!areTaskAttributes(value) || !areDates(value.creationTimestamp))
      return 'has an invalid priority or creation time';
    if (isForeignForm(hierarchy, value.formKey, value.tenantId)) return 'has a form of another tenant';
  }
  if (task.startedListeners < 0) return 'has a negative number of listeners';
  const isValidKey =
    variableDocumentKey === NO_KEY || keyViolation(hierarchy.state, variableDocumentKey) === undefined;
  return isValidKey ? undefined : 'sets variables under an invalid key';
}

function areTextHeaders(headers: JsonDocument): boolean {
  return documentEntries(headers).every(([, text]) => text.startsWith('"'));
}

/**
 * Whether the priority and candidate lists are valid. A job-based task's lists are parsed from its headers, and may be any JSON.
 */
function areTaskAttributes({
  priority,
  candidateGroupsList,
  candidateUsersList,
}: UserTaskAttributes): boolean {
  const areNames = (list: unknown) => Array.isArray(list) && list.every((name) => typeof name === 'string');
  const { min, max } = USER_TASK_PRIORITY;
  const isPriority = Number.isInteger(priority) && priority >= min && priority <= max;
  return isPriority && areNames(candidateGroupsList) && areNames(candidateUsersList);
}

/** Whether the form belongs to another tenant. A missing form is accepted, because it may have been deleted. */
function isForeignForm({ state }: Hierarchy, formKey: Key, tenantId: string): boolean {
  return (state.forms.get(formKey)?.value.tenantId ?? tenantId) !== tenantId;
}

function isCanonicalJson(text: string): boolean {
  const result = canonicalJson(text);
  return result.kind === 'value' && result.text === text;
}
