/** What a reader is known not to see. The source's state forgets it too, so that everything else can be compared exactly. */
import type { EngineState } from '@grevy/engine';
import {
  EMPTY_DOCUMENT,
  epochMsOfTaskDate,
  NO_CATCH_EVENT_FOUND,
  NO_INBOUND_EVENT,
  NO_KEY,
  userTaskAttributes,
  type UserTaskAttributes,
  userTaskOfHeaders,
} from '@grevy/protocol';
import type { Reader } from '../scenario.js';
import { restoreKeys, type Rows } from './compared-tables.js';

/** The import opens these anew. */
const REOPENED = [
  'message-subscriptions',
  'message-start-event-subscriptions',
  'signal-subscriptions',
  'conditional-subscriptions',
];

export function forgetLosses(reader: Reader, source: EngineState, twin: EngineState): void {
  for (const state of [source, twin]) normalizeGlobalListeners(state);
  forgetDeletedChecksums(source, twin);
  // The import takes the trigger of a start event for an interruption. A start event gets no second one in any case.
  take(source.elementInstances, twin.elementInstances, (row, { eventScope: { interrupted } }) =>
    row.value.bpmnElementType === 'START_EVENT'
      ? { ...row, eventScope: { ...row.eventScope, interrupted } }
      : row,
  );
  // A call activity that waits for its end listeners still names the called instance, which has ended.
  take(source.elementInstances, twin.elementInstances, (row) =>
    source.elementInstances.has(row.calledChildInstanceKey)
      ? row
      : { ...row, calledChildInstanceKey: NO_KEY },
  );
  // A subscription needs these only while it is opened, and the import opens it with the messages' marks as they are.
  changeSubscriptions(source, { formerProcesses: [] });
  if (reader !== 'export') forgetUnexported(source, twin);
  // The reader reports the lost kind of a cluster variable if its value names a secret.
  if (reader === 'records')
    for (const { key, value } of [...source.clusterVariables.all()])
      source.clusterVariables.table.put(key, { ...value, kind: 'JSON' });
  if (reader === 'searches') forgetUnsearchable(source, twin);
  restoreKeys(source, twin, reader === 'searches' ? [...REOPENED, 'timers'] : REOPENED);
}

/** The twin has got its listeners through commands of its own, with other keys and with the event types in any order. */
function normalizeGlobalListeners({ globalListeners }: EngineState): void {
  globalListeners.change(NO_KEY, '', undefined);
  for (const listener of globalListeners.all)
    globalListeners.change(NO_KEY, listener.id, { ...listener, eventTypes: listener.eventTypes.toSorted() });
}

/** After the deletion of the latest version, the source takes the file of the previous one for a new version. The twin does not. */
function forgetDeletedChecksums(source: EngineState, twin: EngineState): void {
  for (const [id, versions] of [...source.processVersions.entries()]) {
    const latestChecksum = twin.processVersions.get(id)?.latestChecksum;
    if (versions.latestChecksum.length === 0 && latestChecksum !== undefined)
      source.processVersions.put(id, { ...versions, latestChecksum });
  }
}

/** Records do not show who has acted (ADR 137), the tokens of leases, or for which inbound elements a message is (ADR 160). */
function forgetUnexported(source: EngineState, twin: EngineState): void {
  source.taskCompletions.clear();
  // No record format has the events that note what a migration has left behind.
  take(source.elementInstances, twin.elementInstances, (row) => ({
    ...row,
    formerProcesses: [],
    keptDeclarations: [],
  }));
  changeSubscriptions(source, { fingerprint: '' });
  take(source.messages.table, twin.messages.table, (row) => ({
    ...row,
    value: { ...row.value, inbound: NO_INBOUND_EVENT, publishedBy: '' },
  }));
  // A sequential body goes by its collection, which may have changed, and not by the number that it began with. A terminating
  // body starts nothing more.
  take(source.elementInstances, twin.elementInstances, (row, { loopCardinality }) => {
    const element = source.modelElement(row.value);
    return 'loop' in element && (element.loop.isSequential || row.state === 'ELEMENT_TERMINATING')
      ? { ...row, loopCardinality }
      : row;
  });
  take(source.jobs, twin.jobs, (row) => ({ ...row, value: { ...row.value, leaseToken: '' } }));
  take(source.elementInstances, twin.elementInstances, (row) => ({
    ...row,
    value: { ...row.value, startedBy: '' },
    // The import reports a lost error with the finding `caught-error`.
    eventScope: {
      ...row.eventScope,
      triggers: row.eventScope.triggers.map((trigger) => ({ ...trigger, caughtError: EMPTY_DOCUMENT })),
    },
  }));
  take(source.userTasks.native, twin.userTasks.native, (row) => ({
    ...row,
    change: { ...row.change, actor: '', actorSource: 'NONE' as const },
  }));
}

/** Searches show neither runtime instructions nor the events that elements hold, and they show dates in one format. */
function forgetUnsearchable(source: EngineState, twin: EngineState): void {
  source.runtimeInstructions.clear();
  // The import evaluates an input collection again.
  take(source.inputCollections, twin.inputCollections, (_, other) => other);
  // After an uncaught error, a migration restores the job's element id, which otherwise returns with the resolution.
  take(source.jobs, twin.jobs, (row) =>
    row.state === 'ERROR_THROWN' ? { ...row, value: { ...row.value, elementId: NO_CATCH_EVENT_FOUND } } : row,
  );
  // A job that is in doubt waits for its last deadline.
  take(source.jobs, twin.jobs, (row, { state }) =>
    row.state === 'ACTIVATABLE' && state === 'ACTIVATED' ? { ...row, state } : row,
  );
  take(source.elementInstances, twin.elementInstances, (row, { value, eventScope }) => ({
    ...row,
    // An element that a modification has activated does not name the caller of its process.
    value:
      row.value.bpmnElementType === 'PROCESS'
        ? row.value
        : {
            ...row.value,
            parentProcessInstanceKey: value.parentProcessInstanceKey,
            parentElementInstanceKey: value.parentElementInstanceKey,
          },
    // An event sub-process that a modification has activated is taken for an interruption.
    eventScope: { ...row.eventScope, interrupted: row.eventScope.interrupted || eventScope.interrupted },
  }));
  changeSubscriptions(source, { messageKey: NO_KEY, variables: EMPTY_DOCUMENT });
  take(source.elementInstances, twin.elementInstances, (row, other) => ({
    ...row,
    value: { ...row.value, businessIdAssignmentKey: NO_KEY },
    conditionalTriggers: 0,
    // A modification inside an event sub-process has cleared the interruption.
    interruptingElementId: row.interruptingElementId || other.interruptingElementId,
    // After a modification, the source may count fewer tokens than wait at its joins.
    activeSequenceFlows: Math.max(row.activeSequenceFlows, other.activeSequenceFlows),
    // The resolution of an incident repeats all listeners.
    startedListeners:
      source.incidentOfElement(row.key) === undefined ? row.startedListeners : other.startedListeners,
    eventScope:
      row.state === 'ELEMENT_ACTIVATED'
        ? {
            ...row.eventScope,
            triggers: row.eventScope.triggers.filter(({ variables }) => variables !== '{}'),
          }
        : other.eventScope,
  }));
  take(source.jobs, twin.jobs, (row) => ({
    ...row,
    value: { ...row.value, retryBackoff: 0, recurringTime: -1, timeout: -1 },
  }));
  take(source.userTasks.native, twin.userTasks.native, (row, other) => ({
    ...row,
    value: withDatesOf(row.value, other.value),
  }));
  // Searches show the attributes of every job-based task, also of one that has only those of its headers.
  for (const [key, other] of twin.userTasks.jobAttributes.entries()) {
    const own =
      source.userTasks.jobAttributes.get(key) ??
      userTaskOfHeaders(source.jobs.getOrThrow(key).value.customHeaders);
    source.userTasks.jobAttributes.put(key, userTaskAttributes.create(withDatesOf(own, other)));
  }
  take(source.incidents, twin.incidents, (row, { value: { variableScopeKey, elementId } }) => ({
    ...row,
    value: { ...row.value, variableScopeKey, elementId },
  }));
}

/** On the side of the instance and on that of the message. */
function changeSubscriptions(state: EngineState, fields: object): void {
  for (const table of [
    state.processMessageSubscriptions.table,
    state.messageSubscriptions.table,
  ] as readonly Rows<{ readonly value: object }>[])
    for (const [key, row] of [...table.entries()])
      table.put(key, { ...row, value: { ...row.value, ...fields } });
}

function withDatesOf<Task extends UserTaskAttributes>(task: Task, other: UserTaskAttributes): Task {
  const dateOf = (name: 'dueDate' | 'followUpDate') =>
    (epochMsOfTaskDate(task[name]) === epochMsOfTaskDate(other[name]) ? other : task)[name];
  return { ...task, dueDate: dateOf('dueDate'), followUpDate: dateOf('followUpDate') };
}

/** Changes the rows of the source that the twin has too. */
function take<Row>(source: Rows<Row>, twin: Rows<Row>, changed: (row: Row, other: Row) => Row): void {
  for (const [key, row] of [...source.entries()]) {
    const other = twin.get(key);
    if (other !== undefined) source.put(key, changed(row, other));
  }
}
