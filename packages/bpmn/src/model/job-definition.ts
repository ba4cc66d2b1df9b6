/** The definition of an element's job (spec 10 §4.1, §5.5). */
import type { Binding } from './binding.js';
import type { Expression } from './expression.js';

export interface JobDefinition {
  readonly type: Expression;
  readonly retries: Expression;
  /** The job's priority. If absent, the job has the default priority of its process. */
  readonly priority?: Expression | undefined;
  /** The task headers, in document order. Headers with an empty key or value are left out. */
  readonly headers: readonly TaskHeader[];
  /** The user task's settings, which become the job's reserved headers. It is undefined for other elements. */
  readonly userTask: UserTaskDefinition | undefined;
  /** The linked resources, in document order. Together they become one header (spec 30 §6.4). */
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

/** The settings of a user task. A field is undefined if it is absent or empty in the model. */
export interface UserTaskDefinition {
  /** The assignee, which must evaluate to a string. */
  readonly assignee: Expression | undefined;
  /** The candidate groups, which must evaluate to a list of strings. A static `a,b` is converted to the FEEL list `["a","b"]`. */
  readonly candidateGroups: Expression | undefined;
  readonly candidateUsers: Expression | undefined;
  /** The due date, which must evaluate to null, a date and time, or a date-time string with an offset. */
  readonly dueDate: Expression | undefined;
  readonly followUpDate: Expression | undefined;
  readonly form: UserTaskForm | undefined;
}

export type UserTaskForm =
  /** A form key, which is copied into the job's header unchanged. */
  | { readonly kind: 'formKey'; readonly formKey: string }
  /** A reference to an external form, which must evaluate to a string. It requires `zeebe:userTask`. */
  | { readonly kind: 'externalReference'; readonly reference: Expression }
  /** A reference to a deployed form. The job's header gets the key of the version that the binding selects. */
  | { readonly kind: 'formId'; readonly formId: Expression; readonly binding: Binding };

/** The type of jobs of user tasks. */
export const USER_TASK_JOB_TYPE = 'io.camunda.zeebe:userTask';
/** Prefix of the header keys that only the engine may write. */
export const RESERVED_HEADER_PREFIX = 'io.camunda.zeebe:';
