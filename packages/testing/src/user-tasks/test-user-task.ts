/** A user task as a test sees it, native or job-based. */
import { USER_TASK_JOB_TYPE } from '@grevy/bpmn';
import type { EngineState } from '@grevy/engine';
import {
  keyToText,
  NO_KEY,
  userTaskOfHeaders,
  type JobValue,
  type Key,
  type UserTaskOfJob,
} from '@grevy/protocol';

export interface TestUserTask {
  readonly key: string;
  /** Id of the task in the model. */
  readonly elementId: string;
  readonly processInstanceKey: string;
  /**
   * The task's state. Any state but `CREATED` means that a listener is running, and the other fields do not show its change yet.
   */
  readonly state: 'CREATING' | 'CREATED' | 'ASSIGNING' | 'UPDATING' | 'COMPLETING' | 'CANCELING';
  readonly assignee: string | null;
  readonly candidateGroups: readonly string[];
  readonly candidateUsers: readonly string[];
  readonly priority: number;
  readonly dueDate: string | null;
  readonly followUpDate: string | null;
  /** The id of the task's linked form, if it has one. */
  readonly formId: string | null;
  readonly externalFormReference: string | null;
  readonly headers: Readonly<Record<string, string>>;
}

/** The tasks that have not ended, in the order of their creation. */
export function openUserTasks(state: EngineState): readonly TestUserTask[] {
  const { native, jobAttributes } = state.userTasks;
  const jobBased = [...state.jobs.entries()]
    .filter(([, { value }]) => value.type === USER_TASK_JOB_TYPE)
    .map(([key, { value }]) => ({
      state: 'CREATED' as const,
      value: {
        ...value,
        ...userTaskOfHeaders(value.customHeaders),
        ...jobAttributes.get(key),
        userTaskKey: key as Key,
      },
    }));
  return [...[...native.entries()].map(([, task]) => task), ...jobBased]
    .sort((a, b) => a.value.userTaskKey - b.value.userTaskKey)
    .map((task) => testUserTask(state, task.state, task.value));
}

function testUserTask(
  { forms }: EngineState,
  state: TestUserTask['state'],
  task: UserTaskOfJob & Pick<JobValue, 'elementId' | 'processInstanceKey'>,
): TestUserTask {
  return {
    key: keyToText(task.userTaskKey),
    elementId: task.elementId,
    processInstanceKey: keyToText(task.processInstanceKey),
    state,
    assignee: state === 'CREATING' ? null : task.assignee || null,
    candidateGroups: task.candidateGroupsList,
    candidateUsers: task.candidateUsersList,
    priority: task.priority,
    dueDate: task.dueDate || null,
    followUpDate: task.followUpDate || null,
    formId: task.formKey === NO_KEY ? null : (forms.get(task.formKey)?.value.formId ?? null),
    externalFormReference: task.externalFormReference || null,
    headers: JSON.parse(task.customHeaders) as Record<string, string>,
  };
}
