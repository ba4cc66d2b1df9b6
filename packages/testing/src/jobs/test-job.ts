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
  /** `BPMN_ELEMENT` for the work of the element itself. */
  readonly kind: JobKind;
  /** `START`, `END`, `BEFORE_ALL` or `CANCEL` for the job of an execution listener; `COMPLETING` and the like for that of a task listener. */
  readonly listenerEventType: JobListenerEventType;
  readonly processId: string;
  readonly processInstanceKey: string;
  readonly retries: number;
  /** 0 unless the model or an update gives another one. */
  readonly priority?: number;
  /** `<default>` without tenants. */
  readonly tenantId: string;
  /** Those of the process instance. */
  readonly tags: readonly string[];
  /** That of the process instance when the job was created; empty for none. */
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
  /** The job is taken and never answered: it times out. */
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
