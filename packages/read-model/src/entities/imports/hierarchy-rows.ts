/**
 * Writes the rows of an imported call hierarchy, with their original times. The source installation has already counted these
 * instances and reported their incidents. So they are left out of the usage metrics, the hourly incident counts and the server's
 * log.
 */
import {
  elementsFromRoot,
  NO_KEY,
  type EntryOf,
  type ImportedElementInstance,
  type InstanceEntry,
  type IntentOf,
  type Key,
  type RecordOf,
  type ValueOf,
  type ValueType,
} from '@grevy/protocol';
import type { ProjectedEvent } from '../../projection/projected-event.js';
import type { Tables } from '../../projection/tables.js';
import { changeElement } from '../element-instances/counters.js';
import { elementOf } from '../element-instances/projection.js';
import {
  applyConditionalSubscription,
  applySignalSubscription,
  applyTimer,
} from '../event-subscriptions/projection.js';
import { addIncident } from '../incidents/projection.js';
import { applyJob } from '../jobs/projection.js';
import { JobPhase } from '../jobs/row.js';
import { applyProcessMessageSubscription } from '../message-subscriptions/projection.js';
import { changeInstance } from '../process-instances/counters.js';
import { assignBusinessId, instanceOf, keepStarter } from '../process-instances/projection.js';
import { keepSuspension } from '../process-instances/suspension.js';
import { tokensImported } from '../sequence-flows/joins.js';
import { applyUserTask, attributeColumns, followJob } from '../user-tasks/projection.js';
import { applyVariable } from '../variables/projection.js';

class ImportedRows {
  /** The element instances by key. */
  readonly elements = new Map<Key, ImportedElementInstance>();

  constructor(
    readonly tables: Tables,
    private readonly record: RecordOf<'IMPORT'>,
  ) {}

  /**
   * Reconstructs the event that the source installation wrote for an imported entry. If the source does not know the event's
   * time, the timestamp is 0, which the read model treats as unknown when it computes durations.
   * @param ownerKey the element instance whose time is used for an entry without a time of its own
   */
  eventOf<V extends ValueType>(
    { key, value, createdMs }: { readonly key: Key; readonly value: ValueOf<V>; readonly createdMs: number },
    intent: IntentOf<V>,
    ownerKey = NO_KEY,
  ): ProjectedEvent<V> {
    const { position, partitionId } = this.record;
    const timestamp = createdMs || (this.elements.get(ownerKey)?.createdMs ?? 0);
    return { key, value, intent, timestamp, position, partitionId };
  }
}

export function projectHierarchy(
  tables: Tables,
  record: RecordOf<'IMPORT'>,
  entries: readonly InstanceEntry[],
): void {
  const rows = new ImportedRows(tables, record);
  for (const element of elementsFromRoot(record.value.rootKey, entries)) projectElement(rows, element);
  // Incidents are projected last, because an incident changes the row of its job.
  for (const { type, value } of entries) if (type !== 'INCIDENT') projectEntry(rows, type, value);
  for (const { type, value } of entries) if (type === 'INCIDENT') projectEntry(rows, type, value);
}

/**
 * Writes the rows of an imported element instance. The read model has none of its earlier records, so the rows are built as if
 * its history began with ELEMENT_ACTIVATED.
 */
function projectElement(rows: ImportedRows, entry: ImportedElementInstance): void {
  const { tables } = rows;
  const { key, value } = entry;
  const event = rows.eventOf<'PROCESS_INSTANCE'>(entry, 'ELEMENT_ACTIVATED');
  const startedMs = event.timestamp;
  rows.elements.set(key, entry);
  // An ordinary update of a row does not write its start time. To store the imported start time, the whole row is written again
  // with `put`.
  if (value.bpmnElementType === 'PROCESS') {
    const row = instanceOf(tables, event);
    changeInstance(tables, row, { startedMs });
    tables.processInstances.put(row);
    keepStarter(tables, row, value.startedBy);
    assignBusinessId(tables, row, value);
    if (entry.suspendedMs > 0) keepSuspension(tables, key, entry.suspendedMs, entry.suspendedBy);
    tables.changes.touch(key, value.processDefinitionKey);
  } else {
    const row = elementOf(tables, event);
    changeElement(tables, row, { startedMs, cardinality: value.loopCardinality });
    tables.elementInstances.put(row);
  }
}

function projectEntry<T extends InstanceEntry['type']>(rows: ImportedRows, type: T, entry: EntryOf<T>): void {
  PROJECTIONS[type](rows, entry);
}

const WITHOUT_ROW = () => undefined;

/** The JOB event that leads to each state. */
const JOB_INTENTS = {
  ACTIVATABLE: 'CREATED',
  ACTIVATED: 'CREATED',
  FAILED: 'FAILED',
  ERROR_THROWN: 'ERROR_THROWN',
} as const;

const PROJECTIONS: {
  readonly [T in InstanceEntry['type']]: (rows: ImportedRows, entry: EntryOf<T>) => void;
} = {
  // Element instances are projected separately, before all other entries.
  ELEMENT_INSTANCE: WITHOUT_ROW,
  COMPENSATION_SUBSCRIPTION: WITHOUT_ROW,
  EVENT_TRIGGER: WITHOUT_ROW,

  WAITING_TOKENS({ tables, elements }, { scopeKey, sequenceFlowId, count }) {
    const definition = elements.get(scopeKey)?.value.processDefinitionKey;
    if (definition !== undefined)
      tokensImported(tables, scopeKey, tables.elements.idOf(definition, sequenceFlowId), count);
  },

  INPUT_COLLECTION({ tables }, { scopeKey, items }) {
    const body = tables.elementInstances.find(scopeKey);
    if (body?.cardinality === 0) tables.elementInstances.change(body, { cardinality: items.length });
  },

  VARIABLE: (rows, entry) =>
    applyVariable(rows.tables, rows.eventOf<'VARIABLE'>(entry, 'CREATED', entry.value.scopeKey)),

  JOB(rows, entry) {
    const { tables } = rows;
    const { key, value, state } = entry;
    applyJob(tables, rows.eventOf<'JOB'>(entry, JOB_INTENTS[state], value.elementInstanceKey));
    const job = tables.jobs.find(key);
    if (job === undefined) return;
    const isBackingOff = state === 'FAILED' && value.retries > 0;
    const phase = {
      ACTIVATABLE: 'WAITING',
      ACTIVATED: 'ACTIVATED',
      FAILED: 'BLOCKED',
      ERROR_THROWN: 'BLOCKED',
    } as const;
    tables.jobs.change(job, { phase: JobPhase[isBackingOff ? 'BACKING_OFF' : phase[state]], endedMs: null });
    followJob(tables, key, value, { countsUsage: false });
    const task = entry.hasTaskAttributes ? tables.userTasks.find(key) : undefined;
    if (task !== undefined) tables.userTasks.change(task, attributeColumns(entry.taskAttributes));
  },

  USER_TASK(rows, entry) {
    const event = rows.eventOf<'USER_TASK'>(entry, entry.state, entry.value.elementInstanceKey);
    const { creationTimestamp } = entry.value;
    const value =
      creationTimestamp > 0 ? entry.value : { ...entry.value, creationTimestamp: event.timestamp };
    applyUserTask(rows.tables, { ...event, value });
  },

  INCIDENT: (rows, entry) => addIncident(rows.tables, rows.eventOf<'INCIDENT'>(entry, 'CREATED')),

  TIMER: (rows, entry) =>
    applyTimer(rows.tables, rows.eventOf<'TIMER'>(entry, 'CREATED', entry.value.elementInstanceKey)),

  MESSAGE_SUBSCRIPTION: (rows, entry) =>
    applyProcessMessageSubscription(
      rows.tables,
      rows.eventOf<'PROCESS_MESSAGE_SUBSCRIPTION'>(entry, 'CREATED', entry.value.elementInstanceKey),
    ),

  SIGNAL_SUBSCRIPTION: (rows, entry) =>
    applySignalSubscription(
      rows.tables,
      rows.eventOf<'SIGNAL_SUBSCRIPTION'>(entry, 'CREATED', entry.value.catchEventInstanceKey),
    ),

  CONDITIONAL_SUBSCRIPTION: (rows, entry) =>
    applyConditionalSubscription(
      rows.tables,
      rows.eventOf<'CONDITIONAL_SUBSCRIPTION'>(entry, 'CREATED', entry.value.scopeKey),
    ),
};
