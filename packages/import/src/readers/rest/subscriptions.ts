/** The subscriptions of an element instance. Searches show those for messages, and the others follow from the model. */
import type { CatchEvent, MessageDefinition } from '@grevy/bpmn';
import { INSTANCE_ENTRIES, VALUE_TYPES } from '@grevy/protocol';
import { putEntry } from '../running-instances.js';
import { hiddenSubscription } from './hidden-subscription.js';
import { outlivedInterruptionOf, reportMigratedEvent } from './past-repairs.js';
import { type Derivation, nameOf, type SearchedElement } from './searched-element.js';
import { keyOf } from './source-api.js';
import { addTimers } from './timers.js';

/**
 * Adds the subscriptions of an element in the state ELEMENT_ACTIVATED. An interrupted scope no longer waits for its event
 * sub-processes.
 */
export async function addSubscriptions(searched: SearchedElement, derivation: Derivation): Promise<void> {
  const { element, running } = searched;
  // A scope whose start event is still active has no subscriptions yet, because it opens them when that event completes.
  if (searched.children.some((child) => child.element.elementType === 'START_EVENT')) return;
  const isInterrupted = running.instance?.interruptingElementId !== '';
  const outlived = isInterrupted ? undefined : await outlivedInterruptionOf(searched, derivation);
  if (outlived !== undefined)
    return derivation.report(
      'unsearchable-state',
      `Searches do not show for which events ${nameOf(searched)} still waits after '${outlived.elementId}'.`,
    );
  const all = 'catchEvents' in element ? element.catchEvents : [];
  const events = all.filter(({ elementType }) => !isInterrupted || elementType !== 'START_EVENT');
  addMessageSubscriptions(searched, events, derivation);
  await addTimers(searched, events, derivation);
  await addSignalSubscriptions(searched, events, derivation);
  for (const event of events) await addConditionalSubscription(searched, event, derivation);
}

function addMessageSubscriptions(
  searched: SearchedElement,
  events: readonly CatchEvent[],
  derivation: Derivation,
): void {
  const { report } = derivation;
  const { running, value: owner, subscriptions } = searched;
  for (const event of events) {
    const message = messageOf(event);
    if (message === undefined) continue;
    const interrupting = isInterrupting(event);
    // Camunda 8.8 shows only one subscription of each element instance (camunda/camunda#39944).
    const isHidden = subscriptions.length === 1 && subscriptions[0]?.elementId !== event.id;
    const row = isHidden
      ? hiddenSubscription(searched, event, message, derivation)
      : subscriptions.findLast(
          ({ elementId, messageSubscriptionState: state }) =>
            elementId === event.id && state !== 'DELETED' && (state !== 'CORRELATED' || !interrupting),
        );
    if (row === undefined) {
      if (isHidden) continue;
      const missing = `Searches show no open subscription of ${nameOf(searched)} to the message of '${event.id}'.`;
      const isClosed = subscriptions.some(({ elementId }) => elementId === event.id);
      if (isClosed && mayWaitToTerminate(searched))
        report('unsearchable-state', `${missing} Its termination seems to wait for a listener.`);
      else report('not-at-rest', missing);
      continue;
    }
    const value = VALUE_TYPES.PROCESS_MESSAGE_SUBSCRIPTION.value.create({
      ...owner,
      elementInstanceKey: running.key,
      elementId: event.id,
      messageName: row.messageName,
      correlationKey: row.correlationKey ?? '',
      interrupting,
      businessId: row.businessId ?? '',
    });
    const entry = { key: keyOf(row.messageSubscriptionKey), createdMs: searched.startedMs, value };
    putEntry(running, {
      type: 'MESSAGE_SUBSCRIPTION',
      value: INSTANCE_ENTRIES.MESSAGE_SUBSCRIPTION.create(entry),
    });
  }
}

/**
 * Returns whether the element might be terminating, and waiting either for a called process or for a user task's listeners. Such
 * an element has already closed its subscriptions.
 */
function mayWaitToTerminate({ element, userTasks, children }: SearchedElement): boolean {
  return (
    element.elementType === 'CALL_ACTIVITY' ||
    userTasks.some(({ state }) => state === 'CANCELING') ||
    children.some(mayWaitToTerminate)
  );
}

async function addSignalSubscriptions(
  searched: SearchedElement,
  events: readonly CatchEvent[],
  derivation: Derivation,
): Promise<void> {
  const { running, value: owner, startedMs: createdMs } = searched;
  const signals = events.flatMap((event) =>
    'event' in event && event.event.type === 'SIGNAL' ? [{ event, name: event.event.name }] : [],
  );
  const constants = signals.flatMap(({ name }) => (name.kind === 'static' ? [name.text] : []));
  const shown = shownDetails(searched, 'signalName');
  const evaluated = shown.filter(
    (name): name is string => typeof name === 'string' && !constants.includes(name),
  );
  const isUnambiguous = evaluated.length === 1 && signals.length === constants.length + 1;
  for (const { event, name } of signals) {
    const signalName = name.kind === 'static' ? name.text : isUnambiguous ? evaluated[0] : undefined;
    if (signalName === undefined) {
      derivation.report(
        'unsearchable-state',
        `Searches do not show for which signal '${event.id}' of ${nameOf(searched)} waits.`,
      );
      continue;
    }
    if (!shown.includes(signalName)) await reportMigratedEvent(searched, event, derivation);
    const value = VALUE_TYPES.SIGNAL_SUBSCRIPTION.value.create({
      ...owner,
      signalName,
      catchEventId: event.id,
      catchEventInstanceKey: running.key,
    });
    putEntry(running, {
      type: 'SIGNAL_SUBSCRIPTION',
      value: { key: derivation.newKey(running.key), createdMs, value },
    });
  }
}

async function addConditionalSubscription(
  searched: SearchedElement,
  event: CatchEvent,
  derivation: Derivation,
): Promise<void> {
  if (!('event' in event) || event.event.type !== 'CONDITIONAL') return;
  const { running, value: owner, startedMs: createdMs } = searched;
  const { condition, variableEvents } = event.event;
  if (!shownDetails(searched, 'expression').includes(`=${condition.text}`))
    await reportMigratedEvent(searched, event, derivation);
  const value = VALUE_TYPES.CONDITIONAL_SUBSCRIPTION.value.create({
    ...owner,
    scopeKey: running.key,
    elementInstanceKey: running.key,
    catchEventId: event.id,
    interrupting: isInterrupting(event),
    condition: `=${condition.text}`,
    variableNames: [...new Set(condition.compiled.freeNames)],
    variableEvents,
  });
  putEntry(running, {
    type: 'CONDITIONAL_SUBSCRIPTION',
    value: { key: derivation.newKey(running.key), createdMs, value },
  });
}

function shownDetails({ waitStates }: SearchedElement, field: string): readonly unknown[] {
  return waitStates.map(({ details }) => (details as Readonly<Record<string, unknown>>)[field]);
}

function messageOf(event: CatchEvent): MessageDefinition | undefined {
  if (event.elementType === 'RECEIVE_TASK') return event.message;
  return event.event.type === 'MESSAGE' ? event.event.message : undefined;
}

function isInterrupting(event: CatchEvent): boolean {
  return !('interrupting' in event) || event.interrupting;
}
