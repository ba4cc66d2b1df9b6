/** A job as a test sees it, and how it may end. */
import {
  EXACT_JSON,
  type AdHocResult,
  type BusinessIdResult,
  type IfTyped,
  type JobError,
  type JobFailure,
  type JobTypes,
  type JsonObject,
  type TaskListenerResult,
  type Variables,
} from '@grevy/client';
import { keyToText, type JobKind, type JobListenerEventType, type Key, type ValueOf } from '@grevy/protocol';
import type { ActorOption } from '../actor.js';

export interface TestJob<T extends string = string> {
  readonly key: string;
  readonly type: string;
  /** Id of the task in the model. */
  readonly elementId: string;
  /** The job's kind, which is `BPMN_ELEMENT` for the element's own work. */
  readonly kind: JobKind;
  /** `START`, `END`, `BEFORE_ALL` or `CANCEL` for the job of an execution listener; `COMPLETING` and the like for that of a task listener. */
  readonly listenerEventType: JobListenerEventType;
  readonly processId: string;
  readonly processInstanceKey: string;
  readonly retries: number;
  /** The job's priority, which is 0 unless the model or an update sets it. */
  readonly priority?: number;
  /** The job's tenant, which is `<default>` without multi-tenancy. */
  readonly tenantId: string;
  /** The tags of the job's process instance. */
  readonly tags: readonly string[];
  /** The business id that the process instance had when the job was created, or an empty string. */
  readonly businessId: string;
  readonly headers: IfTyped<JobTypes<T>['headers'], JsonObject>;
  readonly variables: JobTypes<T>['input'];
}

export type JobEnd =
  | ({
      readonly kind: 'complete';
      readonly variables: Variables | undefined;
      readonly result?: (AdHocResult & TaskListenerResult & BusinessIdResult) | undefined;
    } & ActorOption)
  | ({ readonly kind: 'fail' } & Partial<JobFailure>)
  | ({ readonly kind: 'throwError' } & JobError)
  /** The job is taken and never ended, so it times out. */
  | { readonly kind: 'keep' };

export function testJob(key: Key, value: ValueOf<'JOB'>, businessId: string): TestJob {
  return {
    key: keyToText(key),
    type: value.type,
    elementId: value.elementId,
    kind: value.jobKind,
    listenerEventType: value.jobListenerEventType,
    processId: value.bpmnProcessId,
    processInstanceKey: keyToText(value.processInstanceKey),
    retries: value.retries,
    priority: value.priority,
    tenantId: value.tenantId,
    tags: value.tags,
    businessId,
    headers: EXACT_JSON.parse(value.customHeaders) as JsonObject,
    variables: EXACT_JSON.parse(value.variables) as JsonObject,
  };
}
