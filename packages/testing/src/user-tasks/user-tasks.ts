/** Lets a test act on user tasks as a person would, through `engine.userTasks`. */
import type {
  AnyVariables,
  IfTyped,
  TaskListenerResult,
  UserTaskId,
  UserTaskOutput,
  VariableArguments,
} from '@grevy/client';
import type { EngineState } from '@grevy/engine';
import {
  givenAttributes,
  keyFromText,
  NO_KEY,
  VALUE_TYPES,
  type CommandRequest,
  type InputOf,
  type Key,
  type ValueType,
} from '@grevy/protocol';
import { senderOf, type ActorOption } from '../actor.js';
import { documentOf, requestOf } from '../partition/command-requests.js';
import type { SubmittedForms } from './submitted-forms.js';
import { openUserTasks, type TestUserTask } from './test-user-task.js';

/** The attributes of a task to change. An omitted attribute keeps its value, and an empty string or list clears it. */
export type UserTaskChanges = Omit<NonNullable<TaskListenerResult['corrections']>, 'assignee'>;

export interface UserTaskOptions extends ActorOption {
  /** A free-form name for the user's action, which task listeners receive. */
  readonly action?: string;
}

/**
 * Acts on user tasks as a person would. A task is either one from `open`, or an element id, which means the oldest open task
 * there.
 *
 * Each method resolves when the engine is idle, and throws `CommandRefused` if the engine rejects or a listener denies the
 * change. If no worker has taken a listener's job by then, the change stays pending.
 */
export class UserTasks {
  /** @internal */
  constructor(
    private readonly states: readonly EngineState[],
    private readonly forms: SubmittedForms,
    private readonly write: <V extends ValueType>(request: CommandRequest<V>) => Promise<void>,
  ) {}

  /** The tasks that have not ended, native and job-based ones. */
  get open(): readonly TestUserTask[] {
    return this.states.flatMap(openUserTasks);
  }

  /**
   * Returns the oldest open task at an element. With several partitions, it is the oldest of the first partition that has one.
   * @throws Error if no task is open there
   */
  at(elementId: UserTaskId): TestUserTask {
    const { open } = this;
    const task = open.find((each) => each.elementId === elementId);
    if (task !== undefined) return task;
    const places = open.map((each) => `'${each.elementId}'`).join(', ');
    throw new Error(
      `No user task is open at '${elementId}'. ${places === '' ? 'None is open anywhere.' : `Tasks are open at ${places}.`}`,
    );
  }

  /** Assigns the task. The call is rejected if another user is already assigned. */
  claim(task: UserTaskId | TestUserTask, assignee: string, options: UserTaskOptions = {}): Promise<void> {
    return this.#send('CLAIM', task, { assignee }, options);
  }

  assign(task: UserTaskId | TestUserTask, assignee: string, options: UserTaskOptions = {}): Promise<void> {
    return this.#send('ASSIGN', task, { assignee }, options);
  }

  unassign(task: UserTaskId | TestUserTask, options: UserTaskOptions = {}): Promise<void> {
    return this.#send('ASSIGN', task, {}, options);
  }

  /**
   * Changes attributes of the task.
   * @param options the options, or only the action as a string
   */
  update(
    task: UserTaskId | TestUserTask,
    changes: UserTaskChanges,
    options: string | UserTaskOptions = {},
  ): Promise<void> {
    const { attributes, names } = givenAttributes(changes);
    return this.#send('UPDATE', task, { ...attributes, changedAttributes: names }, options);
  }

  /**
   * Completes the task.
   * @param options the options, or only the action as a string
   */
  complete<U extends UserTaskId = keyof Grevy.UserTasks>(
    task: IfTyped<U, string> | TestUserTask,
    ...[variables, options = {}]: VariableArguments<
      UserTaskOutput<U>,
      [options?: string | UserTaskOptions | undefined]
    >
  ): Promise<void> {
    return this.#send('COMPLETE', task, { variables: documentOf(variables) }, options);
  }

  /**
   * Fills in the task's form as a person would, and completes the task with what the form sends, including defaults and
   * computed fields.
   * @param entries in the shape of the variables; a field that is left out stays untouched
   * @throws Error that names the fields which are invalid, hidden or read-only
   */
  async submitForm(
    task: UserTaskId | TestUserTask,
    entries: AnyVariables = {},
    options: UserTaskOptions = {},
  ): Promise<void> {
    await this.#send('COMPLETE', task, { variables: this.forms.ofTask(this.#keyOf(task), entries) }, options);
  }

  /**
   * Sets variables through a task. Unlike `client.setVariables`, it resolves even while the job of an `updating` listener is
   * waiting.
   */
  async setVariables(
    task: UserTaskId | TestUserTask,
    variables: AnyVariables,
    { local = false } = {},
  ): Promise<void> {
    const key = this.#keyOf(task);
    const [open] = this.states.flatMap(
      ({ userTasks, jobs }) => userTasks.native.get(key) ?? jobs.get(key) ?? [],
    );
    const value = VALUE_TYPES.VARIABLE_DOCUMENT.value.create({
      scopeKey: open?.value.elementInstanceKey ?? NO_KEY,
      updateSemantics: local ? 'LOCAL' : 'PROPAGATE',
      variables: documentOf(variables),
    });
    await this.write({ ...requestOf('VARIABLE_DOCUMENT', 'UPDATE', key, value), key: NO_KEY });
  }

  #keyOf(task: UserTaskId | TestUserTask): Key {
    return keyFromText((typeof task === 'string' ? this.at(task) : task).key) ?? NO_KEY;
  }

  async #send(
    intent: 'ASSIGN' | 'CLAIM' | 'UPDATE' | 'COMPLETE',
    task: UserTaskId | TestUserTask,
    value: InputOf<'USER_TASK'>,
    options: string | UserTaskOptions,
  ): Promise<void> {
    const key = this.#keyOf(task);
    const { action = '', as }: UserTaskOptions = typeof options === 'string' ? { action: options } : options;
    const request = requestOf(
      'USER_TASK',
      intent,
      key,
      VALUE_TYPES.USER_TASK.value.create({ ...value, action }),
    );
    await this.write({ ...request, sender: senderOf({ as }) });
  }
}
