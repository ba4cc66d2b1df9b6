/** Finds the events of native and job-based user tasks in the records of a partition (spec 31 §12). */
import type { ExportedRecord, RecordFilter } from '@grevy/exporter-api';
import {
  epochMsOfTaskDate,
  GROUP_ASSIGNMENT_ACTION,
  type Key,
  keyToText,
  type RecordOf,
  RESOLVE_GROUP_NAMES_ACTION,
  USER_TASK_JOB_TYPE,
  type UserTaskAttributes,
  userTaskOfHeaders,
} from '@grevy/protocol';
import { BoundedMap } from '@grevy/runtime';
import { MAX_REMEMBERED } from '../limits.js';
import type { NotificationKind } from '../settings.js';
import type { TaskEvent } from './task-event.js';

export const TASK_RECORDS: RecordFilter = {
  acceptType: (recordType) => recordType !== 'COMMAND_REJECTION',
  acceptValue: (valueType) => valueType === 'USER_TASK' || valueType === 'JOB',
};

type TaskRecord = RecordOf<'USER_TASK'>;
type Envelope = Pick<TaskRecord, 'key' | 'position' | 'timestamp'>;

/**
 * Derives the task events to notify about from log records. Its in-memory maps serve only to suppress needless notifications, so
 * a restart may cause an extra notification but never a missing one.
 */
export class TaskEventReader {
  /** The users who have sent commands, by the positions of the commands. */
  readonly #actorsOfCommands = new BoundedMap<number, string>(MAX_REMEMBERED);
  /** The users whose changes wait for listeners, by the keys of the tasks. */
  readonly #actorsOfChanges = new BoundedMap<Key, string | undefined>(MAX_REMEMBERED);
  /** The tasks that are being created, and whose model names an assignee. */
  readonly #preassigned = new BoundedMap<Key, true>(MAX_REMEMBERED);

  constructor(private readonly kinds: readonly NotificationKind[]) {}

  /** Returns the task events of a record. An `overdue` event only means that a due date was set, which may be in the future. */
  eventsOf(exported: ExportedRecord): readonly TaskEvent[] {
    // Most records belong to ordinary jobs, so check the envelope first, which is cheaper to decode than the value.
    if (exported.valueType === 'JOB' && exported.envelope.intent !== 'CREATED') return [];
    const { record } = exported;
    if (record.valueType === 'JOB' && record.value.type === USER_TASK_JOB_TYPE)
      return this.#created(record, userTaskOfHeaders(record.value.customHeaders));
    return record.valueType === 'USER_TASK' ? this.#eventsOfTaskRecord(record) : [];
  }

  #eventsOfTaskRecord(record: TaskRecord): readonly TaskEvent[] {
    const { key, value } = record;
    // A client's assignment always has an action. An assignment without one comes from the model, right after CREATED.
    const isOfModel = value.action === '';
    switch (record.intent) {
      case 'ASSIGN':
      case 'CLAIM':
      case 'UPDATE':
        this.#rememberActor(record);
        return [];
      case 'ASSIGNING':
      case 'CLAIMING':
      case 'UPDATING':
        // When a task is assigned to a group, an update comes first and this ASSIGNING record follows. The notification must name
        // the user who sent the update, so this record is ignored: its source may be a listener's job rather than that user (ADR
        // 205).
        if (record.intent === 'ASSIGNING' && value.action === GROUP_ASSIGNMENT_ACTION) return [];
        this.#actorsOfChanges.set(key, this.#actorsOfCommands.get(record.sourceRecordPosition));
        return [];
      case 'CREATING':
        if (value.assignee !== '') this.#preassigned.set(key, true);
        return [];
      case 'CREATED':
        return this.#preassigned.delete(key) ? [] : this.#created(record, value);
      case 'ASSIGNMENT_DENIED':
        return isOfModel ? this.#created(record, value) : [];
      case 'ASSIGNED':
        return isOfModel ? this.#created(record, value) : this.#changed(record);
      case 'UPDATED':
        return value.action === RESOLVE_GROUP_NAMES_ACTION ? [] : this.#changed(record);
      default:
        return [];
    }
  }

  /** Remembers who sent a command. If no user is signed in, a claim is attributed to the assignee. */
  #rememberActor({ position, intent, sender, value }: TaskRecord): void {
    if (sender?.kind === 'user') this.#actorsOfCommands.set(position, sender.name);
    else if (intent === 'CLAIM') this.#actorsOfCommands.set(position, value.assignee);
  }

  #created(record: Envelope, { assignee, dueDate }: UserTaskAttributes): readonly TaskEvent[] {
    const kind = assignee !== '' && this.kinds.includes('assigned') ? 'assigned' : 'new';
    return [...this.#assignment(kind, record, assignee, undefined), ...this.#dueDate(record, dueDate)];
  }

  /**
   * Returns the events for a changed task. They depend on the changed attributes rather than the intent, because listeners may
   * correct any attribute.
   */
  #changed(record: TaskRecord): readonly TaskEvent[] {
    const { assignee, dueDate, changedAttributes } = record.value;
    const hasChanged = (...names: readonly (keyof UserTaskAttributes)[]) =>
      names.some((name) => changedAttributes.includes(name));
    const actor = this.#actorOf(record);
    const isAssigned = assignee !== '' && assignee !== actor && hasChanged('assignee');
    const isOffered = assignee === '' && hasChanged('assignee', 'candidateGroupsList', 'candidateUsersList');
    return [
      ...(isAssigned ? this.#assignment('assigned', record, assignee, actor) : []),
      ...(isOffered ? this.#assignment('new', record, assignee, actor) : []),
      ...(hasChanged('dueDate') ? this.#dueDate(record, dueDate) : []),
    ];
  }

  #actorOf({ key, sourceRecordPosition, value }: TaskRecord): string | undefined {
    const remembered = this.#actorsOfChanges.get(key) ?? this.#actorsOfCommands.get(sourceRecordPosition);
    this.#actorsOfChanges.delete(key);
    return remembered ?? (value.action === 'claim' ? value.assignee : undefined);
  }

  #assignment(
    kind: 'new' | 'assigned',
    record: Envelope,
    assignee: string,
    actor: string | undefined,
  ): readonly TaskEvent[] {
    return this.kinds.includes(kind) ? [{ kind, ...placeOf(record), assignee, actor }] : [];
  }

  #dueDate(record: Envelope, dueDate: string): readonly TaskEvent[] {
    const dueMs = epochMsOfTaskDate(dueDate);
    if (dueMs === null || !this.kinds.includes('overdue')) return [];
    return [{ kind: 'overdue', ...placeOf(record), dueMs }];
  }
}

function placeOf({ key, position, timestamp }: Envelope): Pick<TaskEvent, 'taskKey' | 'position' | 'atMs'> {
  return { taskKey: keyToText(key), position, atMs: timestamp };
}
