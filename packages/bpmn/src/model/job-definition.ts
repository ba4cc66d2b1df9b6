/** What a job-based element says about its job (spec 10 §4.1, §5.5). */
import type { Binding } from './binding.js';
import type { Expression } from './expression.js';

export interface JobDefinition {
  readonly type: Expression;
  readonly retries: Expression;
  /** Without it, the job has the priority of its process. */
  readonly priority?: Expression | undefined;
  /** Headers with key and value, in document order. Those with an empty key or value are not here. */
  readonly headers: readonly TaskHeader[];
  /** Present on user tasks only: what becomes the reserved headers. */
  readonly userTask: UserTaskDefinition | undefined;
  /** In document order; they become one header (spec 30 §6.4). */
  readonly linkedResources: readonly LinkedResource[];
}

export interface LinkedResource {
  readonly resourceId: string;
  readonly resourceType: string;
  readonly linkName: string;
  readonly binding: Binding;
}

export interface TaskHeader {
  readonly key: string;
  readonly value: string;
}

/** Each is undefined if absent or empty in the model. */
export interface UserTaskDefinition {
  /** STRING. */
  readonly assignee: Expression | undefined;
  /** ARRAY of STRING; a static `a,b` is here as the FEEL list `["a","b"]`. */
  readonly candidateGroups: Expression | undefined;
  readonly candidateUsers: Expression | undefined;
  /** NULL, DATE_TIME or STRING (date-time with offset). */
  readonly dueDate: Expression | undefined;
  readonly followUpDate: Expression | undefined;
  readonly form: UserTaskForm | undefined;
}

export type UserTaskForm =
  /** Goes into the header as it is. */
  | { readonly kind: 'formKey'; readonly formKey: string }
  /** STRING. Only with `zeebe:userTask`. */
  | { readonly kind: 'externalReference'; readonly reference: Expression }
  /** Names a deployed form; the header holds the key of the version that the binding selects. */
  | { readonly kind: 'formId'; readonly formId: Expression; readonly binding: Binding };

/** The type of jobs of user tasks. */
export const USER_TASK_JOB_TYPE = 'io.camunda.zeebe:userTask';
/** Prefix of the header keys that only the engine may write. */
export const RESERVED_HEADER_PREFIX = 'io.camunda.zeebe:';
