/** The user tasks that have not ended (spec 31 §3). */
import {
  ACTOR_SOURCES,
  NO_KEY,
  userTaskAttributes,
  VALUE_TYPES,
  VARIABLE_UPDATE_SEMANTICS,
  type Key,
  type UserTaskAttributes,
} from '@grevy/protocol';
import { object, type Infer } from '@grevy/protocol/schema';
import { entityCodec } from './entity-codec.js';
import { GroupIndex } from './table/group-index.js';
import type { TableSet } from './table/table-set.js';
import type { Table } from './table/table.js';

/**
 * The stored states of a user task; COMPLETED and CANCELED remove the task instead. States are stored by index, so only append.
 */
const USER_TASK_STATES = ['CREATING', 'CREATED', 'ASSIGNING', 'UPDATING', 'COMPLETING', 'CANCELING'] as const;
export type UserTaskState = (typeof USER_TASK_STATES)[number];

/** The states in which a change of the task is under way. */
export type ChangingState = Exclude<UserTaskState, 'CREATED'>;

/** A pending change of a user task, such as an assignment, which takes effect once its task listeners have completed. */
const change = object((field) => ({
  /** The task as it will be after the change, including the corrections that its listeners have made so far. */
  value: field.object(VALUE_TYPES.USER_TASK.value),
  /** How many of the listeners have been given a job. */
  startedListeners: field.int(0),
  /**
   * The global task listeners for this kind of change, in the order in which they run. The list is fixed when the change begins.
   */
  globalListeners: field.listOf(VALUE_TYPES.GLOBAL_LISTENER.value),
  /** This field and `updateSemantics` are set only if the change sets variables on the task. */
  variableDocumentKey: field.key(NO_KEY),
  updateSemantics: field.enumeration(VARIABLE_UPDATE_SEMANTICS, 'PROPAGATE'),
  /** This field and `actorSource` identify who requested the change (ADR 137). */
  actor: field.identifier(''),
  actorSource: field.enumeration(ACTOR_SOURCES, 'NONE'),
}));
export type UserTaskChange = Infer<typeof change>;

export const NO_CHANGE: UserTaskChange = change.create({ value: VALUE_TYPES.USER_TASK.value.create({}) });

const userTask = object((field) => ({
  state: field.enumeration(USER_TASK_STATES),
  /**
   * The task without the change that is waiting for task listeners. While the task is CREATING, this value already has the
   * assignee that the model defines.
   */
  value: field.object(VALUE_TYPES.USER_TASK.value),
  change: field.object(change, NO_CHANGE),
}));
export type UserTask = Infer<typeof userTask>;

export class UserTasks {
  readonly #byElement = new GroupIndex<UserTask, number>(({ value }) => value.elementInstanceKey);
  readonly native: Table<UserTask>;
  /** The attributes of job-based tasks that have been assigned or updated, by job key. The job's headers are not changed. */
  readonly jobAttributes: Table<UserTaskAttributes>;

  constructor(tables: TableSet) {
    this.native = tables.table(
      'user-tasks',
      entityCodec(userTask, (task) => task.change.value.variables.length),
      [this.#byElement],
    );
    this.jobAttributes = tables.table('user-task-job-attributes', entityCodec(userTaskAttributes));
  }

  /** The native task of an element instance. */
  ofElement(elementInstanceKey: Key): UserTask | undefined {
    return this.native.find(this.native.size === 0 ? undefined : this.#byElement.first(elementInstanceKey));
  }
}
