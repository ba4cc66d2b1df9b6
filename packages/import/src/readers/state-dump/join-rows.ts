/** Joins the rows of one partition into its instances, and reports what zdb does not print. */
import type { JobDefinition } from '@grevy/bpmn';
import { type EntryOf, type Key, keyToText, type TaskListenerEvent } from '@grevy/protocol';
import type { Finding } from '../../bundle/bundle-item.js';
import { listed } from '../../records/listed.js';
import { ROUNDED_KEYS } from '../../records/record-source.js';
import { finding } from '../findings.js';
import {
  changeElement,
  deleteEntry,
  entriesOfType,
  getEntry,
  type OwnedEntry,
  putEntry,
  type RunningElement,
  type RunningInstance,
} from '../running-instances.js';
import type { DumpedInstances } from './instance-rows.js';

/**
 * The entry types that may be orphaned without harm. They have no effect once their element has ended, and Zeebe has left some
 * behind.
 */
const HARMLESS_ORPHANS: readonly OwnedEntry['type'][] = [
  'VARIABLE',
  'WAITING_TOKENS',
  'EVENT_TRIGGER',
  'INPUT_COLLECTION',
  'COMPENSATION_SUBSCRIPTION',
];

/** Attaches the rows of a partition to their element instances, and returns the findings that concern no instance. */
export function joinRows(dumped: DumpedInstances): readonly Finding[] {
  const { instances, messages } = dumped;
  const orphans: string[] = [];
  for (const { ownerKey, entry } of dumped.owned.splice(0)) {
    const owner = instances.element(ownerKey);
    if ('key' in entry.value && getEntry(owner, entry.type, entry.value.key) !== undefined)
      throw new TypeError(`Two rows have the key ${keyToText(entry.value.key)}. ${ROUNDED_KEYS}`);
    if (owner?.instance !== undefined) putEntry(owner, completed(entry, owner, dumped));
    else if (!HARMLESS_ORPHANS.includes(entry.type) && 'key' in entry.value)
      orphans.push(`${entry.type} ${keyToText(entry.value.key)}`);
  }
  for (const instance of instances.all()) {
    for (const element of instance.elements) {
      countTokens(element, dumped);
      countListeners(element, dumped);
    }
    changeElement(instances.element(instance.key), {
      terminateAfterElementIds: dumped.runtimeInstructions.get(instance.key) ?? [],
    });
    if (dumped.bannedKeys.has(instance.key))
      instances.report(instance.key, 'banned-instance', 'The source has banned the instance.');
  }
  assignLocks(dumped);
  for (const { messageKey, bpmnProcessId } of dumped.receipts) {
    const message = messages.get(messageKey);
    if (message !== undefined)
      messages.set(messageKey, {
        ...message,
        correlatedProcessIds: [...message.correlatedProcessIds, bpmnProcessId],
      });
  }
  return orphans.length === 0
    ? []
    : [
        finding(
          'orphaned-rows',
          `The element instances of these have ended, so they are left out: ${listed(orphans)}.`,
        ),
      ];
}

function completed(entry: OwnedEntry, owner: RunningElement, dumped: DumpedInstances): OwnedEntry {
  const stateOf = <State>(states: ReadonlyMap<Key, State>, key: Key): State => {
    const state = states.get(key);
    if (state === undefined)
      throw new TypeError(`Expected a row with the state of ${entry.type} ${keyToText(key)}`);
    return state;
  };
  if (entry.type === 'VARIABLE' && owner.instance !== undefined) {
    const { processInstanceKey, processDefinitionKey, bpmnProcessId, tenantId } = owner.instance.value;
    const value = { ...entry.value.value, processInstanceKey, processDefinitionKey, bpmnProcessId, tenantId };
    return { ...entry, value: { ...entry.value, value } };
  }
  if (entry.type === 'JOB')
    return { ...entry, value: { ...entry.value, state: stateOf(dumped.jobStates, entry.value.key) } };
  if (entry.type !== 'USER_TASK') return entry;
  const { key, value } = entry.value;
  const state = stateOf(dumped.taskStates, key);
  if (state === 'CREATED') return entry;
  if (state === 'CREATING' && dumped.tasksWithInitialAssignee.has(key))
    dumped.instances.report(
      owner.processInstanceKey,
      'not-in-dump',
      `zdb does not print who is to get the user task ${keyToText(key)} after its listeners.`,
    );
  const change = {
    changedValue: value,
    ...dumped.taskChanges.get(key),
    ...dumped.variableUpdates.get(owner.key),
  };
  return { ...entry, value: { ...entry.value, ...change, state } };
}

/**
 * Derives the number of tokens that wait on each sequence flow from the scope's total. The dump tool zdb prints 0 for the count
 * of each flow.
 */
function countTokens(scope: RunningElement, { counters, instances }: DumpedInstances): void {
  const flows = entriesOfType(scope, 'WAITING_TOKENS');
  if (flows.length === 0 || scope.instance === undefined) return;
  const { activeSequenceFlows: total, interruptingElementId } = scope.instance;
  const ids = counters.get(scope.key)?.activeFlowIds ?? [];
  const counts = flows.map(({ count, sequenceFlowId }) =>
    count > 0 ? count : total === flows.length ? 1 : ids.filter((id) => id === sequenceFlowId).length,
  );
  flows.forEach((flow, index) => {
    // When a scope is interrupted, Zeebe resets its token count to 0 but keeps the rows of its waiting tokens. Those rows are
    // obsolete, so drop them.
    if (interruptingElementId !== '') deleteEntry(scope, 'WAITING_TOKENS', flow.sequenceFlowId);
    else putEntry(scope, { type: 'WAITING_TOKENS', value: { ...flow, count: counts[index] ?? 0 } });
  });
  if (interruptingElementId === '' && counts.includes(0)) {
    const reason = `${total} tokens are under way in ${keyToText(scope.key)}, and zdb does not print how many wait on each of ${flows.length} flows.`;
    instances.report(scope.processInstanceKey, 'not-in-dump', reason);
  }
}

function countListeners(running: RunningElement, dumped: DumpedInstances): void {
  const job = entriesOfType(running, 'JOB').find(({ value }) => value.jobKind.endsWith('_LISTENER'))?.value;
  const element = job && running.instance && dumped.resources.element(running.instance.value);
  if (job === undefined || running.instance === undefined || element === undefined) return;
  const started = (listeners: readonly JobDefinition[], index: number): number => {
    const count = startedListeners(listeners, index, job);
    if (count === undefined)
      dumped.instances.report(
        running.processInstanceKey,
        'not-in-dump',
        `The dump does not tell which listener of ${keyToText(running.key)} is running.`,
      );
    return count ?? 0;
  };
  if (job.jobKind === 'EXECUTION_LISTENER') {
    const { start, end } = element.listeners;
    return changeElement(running, {
      startedListeners: started(
        job.jobListenerEventType === 'START' ? start : end,
        running.instance.startedListeners,
      ),
    });
  }
  for (const task of entriesOfType(running, 'USER_TASK')) {
    const event = job.jobListenerEventType.toLowerCase() as TaskListenerEvent;
    const index =
      dumped.counters.get(running.key)?.taskListenerIndices?.integer(`${event}TaskListenerIndex`) ?? 0;
    const value = {
      ...task,
      startedListeners: started('task' in element ? element.task.listeners[event] : [], index),
    };
    putEntry(running, { type: 'USER_TASK', value });
  }
}

/**
 * Derives how many listeners have started, by comparing the job's type with the listeners' types. Zeebe's listener `index` leaves
 * two candidates, because it is unknown whether it advances when a listener's job begins or when it ends.
 */
function startedListeners(
  listeners: readonly JobDefinition[],
  index: number,
  job: EntryOf<'JOB'>['value'],
): number | undefined {
  const [count, other] = [index, index + 1].filter((started) => {
    const type = listeners[started - 1]?.type;
    return type !== undefined && (type.kind !== 'static' || type.text === job.type);
  });
  return other === undefined ? count : undefined;
}

/**
 * Assigns correlation key locks to instances. The dump lists each process's locked keys and the instances that hold a lock, but
 * not which instance holds which key.
 */
function assignLocks({ instances, locks, lockHolders }: DumpedInstances): void {
  const holders = [...lockHolders.keys()].flatMap((key) => instances.instance(key) ?? []);
  const locksByProcess = Map.groupBy(locks, ({ bpmnProcessId }) => bpmnProcessId);
  for (const [processId, group] of Map.groupBy(
    holders,
    ({ key }) => instances.element(key)?.instance?.value.bpmnProcessId ?? '',
  )) {
    const free = new Set(locksByProcess.get(processId)?.map(({ correlationKey }) => correlationKey));
    const isOnlyLock = group.length === 1 && free.size === 1;
    for (const instance of group) {
      const known = lockHolders.get(instance.key) ?? (isOnlyLock ? [...free][0] : undefined);
      const [match, other] =
        known === undefined
          ? [...new Set(businessValuesOf(instance))].filter((text) => free.has(text))
          : [known];
      if (match !== undefined && other === undefined) {
        instance.lockedCorrelationKey = match;
        free.delete(match);
      }
      if (known !== undefined) continue;
      const outcome =
        instance.lockedCorrelationKey === undefined
          ? 'Another message with that key can start a second instance.'
          : `It is taken to be '${match}', which its variables or subscriptions have.`;
      instances.report(
        instance.key,
        'derived-start-lock',
        `zdb does not print the correlation key of the message that has started the instance. ${outcome}`,
      );
    }
  }
}

function businessValuesOf({ elements }: RunningInstance): readonly string[] {
  return [...elements].flatMap((element) => [
    ...entriesOfType(element, 'MESSAGE_SUBSCRIPTION').map(({ value }) => value.correlationKey),
    ...entriesOfType(element, 'VARIABLE').map(({ value: { value } }) =>
      value.startsWith('"') ? String(JSON.parse(value)) : value,
    ),
  ]);
}
