/**
 * Checks the event list of a case: every event is backed by records, every variable change belongs to exactly one event, and the
 * events, the list of instances and "My requests" agree on how the case ended.
 */
import { type AnyRecord, keyToText, type RecordOf, type ValueType } from '@grevy/protocol';
import { formatVariablePath } from '@grevy/protocol/variable-path';
import { ADMINISTRATOR } from '../../product.js';
import { definitionOf } from './entities/process-definitions.js';
import { ancestorsOf, type Scope, scopesOf } from './entities/scopes.js';
import type { History } from './history.js';
import { type Check, type Inspection, pick, type Query, read, violation } from './inspection.js';
import { dateOf, groupsOf, type Item, itemIn, itemsIn, listIn, textIn } from './item.js';

/** The page size is small, so that most cases have several pages. */
const PAGE_SIZE = '25';
const CASES_PER_INSPECTION = 3;
/** The length above which an event truncates a variable's value (docs/reference/limits.md). */
const WHOLE_VALUE_LENGTH = 1_000;

export const instanceEvents: Check = async (operation, inspection) => {
  const { history } = inspection;
  const instances = scopesOf(history).filter(({ value }) => value.bpmnElementType === 'PROCESS');
  for (const top of new Set(
    Array.from({ length: CASES_PER_INSPECTION }, () => pick(instances, inspection)),
  )) {
    if (top === undefined) return;
    const query = { operation, path: { processInstanceKey: keyToText(top.key) } };
    const { events, isWhole } = await readEvents(query, inspection);
    const unsupported = events.find((event) => !isSupported(event, history));
    if (unsupported !== undefined)
      throw violation(query, `has an event ${textIn(unsupported['kind'])} without records`, unsupported);
    await checkOutcome(query, top, events, inspection);
    if (!isWhole) continue;
    for (const { key } of instances.filter((each) => ancestorsOf(history, each.key).includes(top))) {
      const own = events.filter(({ processInstanceKey }) => processInstanceKey === keyToText(key));
      checkVariables(query, own, recordsOf(history, 'VARIABLE', keyToText(key)));
      checkCounts(query, own, keyToText(key), history);
      checkMessages(query, events, keyToText(key), history);
    }
  }
};

async function readEvents(query: Query, inspection: Inspection) {
  const events: Item[] = [];
  for (let before = {}; ;) {
    const page = itemIn(
      await read({ ...query, query: { allSteps: 'true', limit: PAGE_SIZE, ...before } }, inspection),
    );
    events.unshift(...itemsIn(page['items']));
    const cursor = page['earlierCursor'] ?? null;
    if (cursor === null) return { events, isWhole: listIn(page['omissions']).length === 0 };
    before = { before: textIn(cursor) };
  }
}

function recordsOf<Type extends ValueType>(
  history: History,
  type: Type,
  instance: string,
): readonly RecordOf<Type>[] {
  return history.eventsOf(type).filter((record) => {
    const { value } = record as AnyRecord;
    return 'processInstanceKey' in value && keyToText(value.processInstanceKey) === instance;
  });
}

function isSupported(event: Item, history: History): boolean {
  const { date, errorCode, messageName, signalName = null } = event;
  const instance = textIn(event['processInstanceKey']);
  const elementId = event['element'] === null ? undefined : itemIn(event['element'])['id'];
  const at = <Type extends ValueType>(type: Type, ...intents: readonly string[]) =>
    recordsOf(history, type, instance).filter(
      ({ intent, timestamp }) => intents.includes(intent) && dateOf(timestamp) === date,
    );
  const scopes = scopesOf(history).filter(({ value }) => keyToText(value.processInstanceKey) === instance);
  const ended = (state: string) =>
    scopes.filter(
      (each) =>
        each.state === state && dateOf(each.end?.timestamp) === date && each.value.elementId === elementId,
    );
  const isOwn = ({ key }: { readonly key: Scope['key'] }) => keyToText(key) === instance;
  const hasThrown = (eventType: string) => (scope: Scope) =>
    scope.value.bpmnEventType === eventType &&
    scope.events.some(({ intent }) => intent === 'ELEMENT_ACTIVATED');
  // An error or escalation throw event normally ends as terminated, because catching its error or escalation interrupts it. That
  // does not apply once the event is completing (running its end listeners): a termination is then a real cancellation.
  const isThrowing = (scope: Scope) =>
    !scope.events.some(({ intent }) => intent === 'ELEMENT_COMPLETING') &&
    /END_EVENT|THROW_EVENT/.test(scope.value.bpmnElementType) &&
    (hasThrown('ERROR')(scope) || hasThrown('ESCALATION')(scope));
  const hasSignal =
    signalName === null ||
    (scopes.some(({ value }) => value.elementId === elementId && value.bpmnEventType === 'SIGNAL') &&
      history.eventsOf('SIGNAL').some(({ value }) => value.signalName === signalName));
  // Grevy needs the model or a complete history to tell whether a terminated throw event had already thrown. These tests leave no
  // gaps in the history, so Grevy may report an unknown outcome only if the model was deleted.
  const mayHaveThrown = (scope: Scope) =>
    scope.state === 'TERMINATED' &&
    /END_EVENT|THROW_EVENT/.test(scope.value.bpmnElementType) &&
    history.isDeleted(scope.value.processDefinitionKey);
  switch (textIn(event['kind'])) {
    case 'ELEMENT_OUTCOME_UNKNOWN':
      return ended('TERMINATED').some(mayHaveThrown);
    case 'INSTANCE_OUTCOME_UNKNOWN': {
      const last = scopes.findLast(({ value }) => keyToText(value.flowScopeKey) === instance);
      const isTerminated = at('PROCESS_INSTANCE', 'ELEMENT_TERMINATED').some(isOwn);
      return (
        isTerminated && last !== undefined && last.value.parentProcessInstanceKey > 0 && mayHaveThrown(last)
      );
    }
    case 'INSTANCE_STARTED':
      return hasSignal && at('PROCESS_INSTANCE', 'ELEMENT_ACTIVATING').some(isOwn);
    case 'INSTANCE_COMPLETED':
      return at('PROCESS_INSTANCE', 'ELEMENT_COMPLETED').some(isOwn);
    case 'INSTANCE_CANCELED':
      return at('PROCESS_INSTANCE', 'ELEMENT_TERMINATED').some(isOwn);
    case 'ELEMENT_COMPLETED':
      return hasSignal && ended('COMPLETED').length > 0;
    case 'ELEMENT_CANCELED':
      return ended('TERMINATED').some((scope) => !isThrowing(scope));
    case 'ESCALATION_THROWN':
      return ended('TERMINATED').some(hasThrown('ESCALATION'));
    case 'ERROR_THROWN':
      return ended('TERMINATED').some(
        (scope) =>
          hasThrown('ERROR')(scope) ||
          recordsOf(history, 'JOB', instance).some(
            ({ intent, value }) =>
              intent === 'ERROR_THROWN' &&
              value.elementInstanceKey === scope.key &&
              (value.errorCode || null) === errorCode,
          ),
      );
    case 'MESSAGE_RECEIVED':
      return [
        ...at('PROCESS_MESSAGE_SUBSCRIPTION', 'CORRELATED'),
        ...at('MESSAGE_START_EVENT_SUBSCRIPTION', 'CORRELATED'),
      ].some(({ value }) => value.messageName === messageName);
    case 'MESSAGE_MISSED':
      return recordsOf(history, 'PROCESS_MESSAGE_SUBSCRIPTION', instance).some(
        ({ value }) => value.messageName === messageName && wasSent(value, history),
      );
    case 'JOB_FAILED':
      return at('JOB', 'FAILED').length > 0;
    case 'JOB_TIMED_OUT':
      return at('JOB', 'TIMED_OUT').length > 0;
    case 'INCIDENT_CREATED':
      return at('INCIDENT', 'CREATED').length > 0;
    case 'INCIDENT_RESOLVED':
      return at('INCIDENT', 'RESOLVED').length > 0;
    case 'MODIFIED':
      return recordsOf(history, 'PROCESS_INSTANCE_MODIFICATION', instance).some(({ value }) => {
        const activated = new Set(value.activateInstructions.map((each) => each.elementId));
        const targets = itemsIn(event['targets']).map(({ id }) => textIn(id));
        return targets.length === activated.size && targets.every((id) => activated.has(id));
      });
    case 'ROW_SKIPPED':
      return recordsOf(history, 'MULTI_INSTANCE', instance).some(({ intent }) => intent === 'ROW_SKIPPED');
    case 'MIGRATED':
      return recordsOf(history, 'PROCESS_INSTANCE_MIGRATION', instance).length > 0;
    case 'SUSPENDED':
    case 'RESUMED':
      return recordsOf(history, 'PROCESS_INSTANCE_SUSPENSION', instance).some(
        ({ intent }) => intent === event['kind'],
      );
    case 'VARIABLES_SET':
    case 'VARIABLES_WRITTEN':
      // The event's list of variables may be empty, because a client can set variables to the values that they already have.
      return listIn(event['variables']).length === 0 || recordsOf(history, 'VARIABLE', instance).length > 0;
    default:
      // All other events come from the audit log, so each must have a command with the same timestamp.
      return history.records.some(
        ({ recordType, timestamp }) => recordType === 'COMMAND' && dateOf(timestamp) === date,
      );
  }
}

function wasSent(
  { messageName, correlationKey, tenantId }: RecordOf<'PROCESS_MESSAGE_SUBSCRIPTION'>['value'],
  history: History,
): boolean {
  return history.records.some(
    ({ valueType, value }) =>
      (valueType === 'MESSAGE' || valueType === 'MESSAGE_CORRELATION') &&
      value.name === messageName &&
      value.correlationKey === correlationKey &&
      value.tenantId === tenantId,
  );
}

/**
 * Checks that the events list each variable change once. Only changes in the root scope are counted exactly, because a local
 * change is not listed separately if the same value is also written to an enclosing scope.
 */
function checkVariables(
  query: Query,
  events: readonly Item[],
  records: readonly RecordOf<'VARIABLE'>[],
): void {
  if (events.some(({ omittedVariables }) => omittedVariables !== 0)) return;
  const commandOf = ({ key, sourceRecordPosition }: RecordOf<'VARIABLE'>) => `${key} ${sourceRecordPosition}`;
  const removals = new Set(records.filter(({ intent }) => intent === 'DELETED').map(commandOf));
  // Removing a variable may write an update and a deletion for the same command. Only the deletion counts as a change.
  const changes = records.filter(
    (record) =>
      record.intent === 'DELETED' ||
      (/CREATED|UPDATED/.test(record.intent) && !removals.has(commandOf(record))),
  );
  const names = new Set(changes.map(({ value }) => value.name));
  // For lists, objects and long values, only the variable's name is compared. The API's event list does not show such a value in
  // full: it truncates the value, or shows only the changed parts.
  const isInexact = ({ intent, value }: RecordOf<'VARIABLE'>) =>
    intent.includes('_') || /^[{[]/.test(value.value) || value.value.length > WHOLE_VALUE_LENGTH;
  const inexact = new Set(changes.filter(isInexact).map(({ value }) => value.name));
  const idOf = (name: string, value: string, isRemoved: boolean) =>
    isRemoved ? `removed ${name}` : inexact.has(name) ? name : `${name} = ${value}`;
  const idOfRecord = ({ intent, value }: RecordOf<'VARIABLE'>) =>
    idOf(value.name, value.value, intent === 'DELETED');
  const isPartOf = (path: string, name: string) =>
    ['.', '['].some((mark) => path.startsWith(formatVariablePath([name]) + mark));
  const listed = events.flatMap((event) => {
    const variables = itemsIn(event['variables']).map(({ name, value, isRemoved }) => ({
      name: textIn(name),
      id: idOf(textIn(name), textIn(value), isRemoved === true),
    }));
    const parts = variables.filter(({ name }) => !names.has(name));
    const wholes = new Set(parts.map(({ name }) => [...names].find((each) => isPartOf(name, each)) ?? name));
    return [...wholes, ...variables.filter(({ name }) => names.has(name)).map(({ id }) => id)];
  });
  const expected = groupsOf(changes, idOfRecord);
  const ids = new Set(changes.map(idOfRecord));
  const invented = listed.find((id) => !ids.has(id));
  if (invented !== undefined) throw violation(query, 'has a variable without a record', invented);
  for (const group of expected) {
    const id = idOfRecord(group[0]);
    const count = listed.filter((each) => each === id).length;
    const global = group.filter(({ value }) => value.scopeKey === value.processInstanceKey).length;
    if (count > group.length) throw violation(query, 'has a change of a variable twice', { id, events });
    if (count < Math.max(global, 1)) throw violation(query, 'lacks a change of a variable', { id, events });
  }
}

function checkCounts(query: Query, events: readonly Item[], instance: string, history: History): void {
  const timeouts = recordsOf(history, 'JOB', instance).filter(({ intent }) => intent === 'TIMED_OUT');
  if (events.filter(({ kind }) => kind === 'JOB_TIMED_OUT').length !== timeouts.length)
    throw violation(query, 'has a wrong number of timeouts', events);
  // Only triggered events count, because a modification or a start instruction can activate a signal event without a signal.
  const triggered = recordsOf(history, 'PROCESS_EVENT', instance).filter(
    ({ intent }) => intent === 'TRIGGERING',
  );
  const steps = recordsOf(history, 'PROCESS_INSTANCE', instance);
  const caught = steps.filter(({ key, intent, value, position }) => {
    if (intent !== 'ELEMENT_COMPLETED' || value.bpmnEventType !== 'SIGNAL') return false;
    // A trigger can belong to this element instance only if it came early enough. For an intermediate catch event, that means
    // before the event completed. For a start or boundary event, it means before the event was activated.
    const waits = value.bpmnElementType === 'INTERMEDIATE_CATCH_EVENT';
    const before = waits ? position : (steps.find((each) => each.key === key)?.position ?? position);
    return (
      triggered.some((each) => each.value.targetElementId === value.elementId && each.position < before) &&
      !/THROW|END/.test(value.bpmnElementType)
    );
  });
  const isChanged = events.some(({ kind }) => kind === 'MODIFIED' || kind === 'MIGRATED');
  const named = events.filter(({ kind, signalName }) => kind === 'ELEMENT_COMPLETED' && signalName !== null);
  if (!isChanged && named.length !== caught.length)
    throw violation(query, 'has a wrong number of signals', events);
}

/**
 * Checks that the events name the senders of received messages and list missed messages, even if a message is on another
 * partition.
 */
function checkMessages(query: Query, allEvents: readonly Item[], instance: string, history: History): void {
  const published = history.eventsOf('MESSAGE').filter(({ intent }) => intent === 'PUBLISHED');
  const events = allEvents.filter(({ processInstanceKey }) => processInstanceKey === instance);
  // The check is skipped after any deletion, because an erasure or the deletion of another receiver may have removed the message.
  if (history.eventsOf('HISTORY_DELETION').length > 0) return;
  const subscriptions = recordsOf(history, 'PROCESS_MESSAGE_SUBSCRIPTION', instance);
  for (const { value } of subscriptions.filter(({ intent }) => intent === 'CORRELATED')) {
    const message = published.find(({ key }) => key === value.messageKey);
    const request = message && history.requestOf(message);
    // Only the first message of a request is the client's. Any later one comes from a process that the request has advanced.
    const isOwn =
      request?.valueType === 'MESSAGE' &&
      message ===
        published.find(
          (each) =>
            each.partitionId === request.partitionId && each.sourceRecordPosition === request.position,
        ) &&
      request.value.name === value.messageName &&
      request.value.inbound.fingerprints.length === 0;
    const sender = isOwn ? request.sender?.name : undefined;
    const isNamed = ({ kind, actor = null }: Item) =>
      kind === 'MESSAGE_RECEIVED' && actor !== null && itemIn(actor)['name'] === sender;
    if (sender !== undefined && !events.some(isNamed))
      throw violation(query, 'lacks the sender of a message', events);
  }
  const startedMs = recordsOf(history, 'PROCESS_INSTANCE', instance)[0]?.timestamp ?? Infinity;
  const received = new Set(
    [
      ...history.eventsOf('MESSAGE_SUBSCRIPTION'),
      ...history.eventsOf('MESSAGE_START_EVENT_SUBSCRIPTION'),
    ].map(({ value }) => value.messageKey),
  );
  const isMissed = ({ key, value, timestamp }: RecordOf<'MESSAGE'>) =>
    timestamp >= startedMs &&
    !received.has(key) &&
    value.businessId === '' &&
    subscriptions.some(
      (each) =>
        each.intent === 'CREATING' &&
        each.timestamp > value.deadline &&
        each.timestamp > timestamp &&
        each.value.messageName === value.name &&
        each.value.correlationKey === value.correlationKey &&
        each.value.tenantId === value.tenantId,
    );
  const missed = published.find(isMissed);
  if (
    missed !== undefined &&
    !allEvents.some(({ kind, messageName }) => kind === 'MESSAGE_MISSED' && messageName === missed.value.name)
  )
    throw violation(query, 'lacks a missed message', allEvents);
}

/**
 * Returns the expected outcome of a completed instance, which is the name of its last end event (docs/guides/customer-calls.md).
 * Returns null if there is none.
 */
export function outcomeOf(history: History, instanceKey: string): string | null {
  const scopes = scopesOf(history).filter(({ value }) => keyToText(value.processInstanceKey) === instanceKey);
  const instance = scopes.find(({ key }) => keyToText(key) === instanceKey);
  if (instance?.state !== 'COMPLETED') return null;
  const endsIn = (scope: Scope): readonly Scope[] =>
    scopes
      .filter(({ value }) => value.flowScopeKey === scope.key)
      .sort((one, other) => one.key - other.key)
      .flatMap((child) => {
        const type = child.value.bpmnElementType;
        if (type === 'EVENT_SUB_PROCESS' && scope === instance) return endsIn(child);
        return type === 'END_EVENT' && child.state === 'COMPLETED' ? [child] : [];
      });
  const end = endsIn(instance).at(-1)?.value;
  return (
    (end && definitionOf(history, end.processDefinitionKey).elementNames.get(end.elementId)?.trim()) || null
  );
}

async function checkOutcome(
  query: Query,
  top: Scope,
  events: readonly Item[],
  { history, product }: Inspection,
): Promise<void> {
  const processInstanceKey = keyToText(top.key);
  const end = events.find(
    (each) => each['kind'] === 'INSTANCE_COMPLETED' && each['processInstanceKey'] === processInstanceKey,
  );
  const expected = outcomeOf(history, processInstanceKey);
  const element = (end?.['element'] ?? null) === null ? undefined : itemIn(end?.['element']);
  const isRight = expected === null ? element?.['name'] === element?.['id'] : element?.['name'] === expected;
  if (!isRight) throw violation(query, 'has a wrong outcome', { expected, end: end ?? null });
  const operation = 'GET /grevy/requests/{processInstanceKey}';
  const request = await product.call(ADMINISTRATOR, { api: 'rest', operation, path: { processInstanceKey } });
  // The "My requests" endpoint returns an instance only to the user who started it, so this call fails unless that was the
  // administrator.
  if (request.isSuccess && itemIn(request.body)['outcome'] !== expected)
    throw violation(query, 'disagrees with the request on the outcome', { expected, request: request.body });
}
