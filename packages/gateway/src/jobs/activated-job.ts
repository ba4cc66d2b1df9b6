/** Converts a job record into the `ActivatedJob` message that workers receive. */
import { type Key, NO_KEY, userTaskOfHeaders, type ValueOf } from '@grevy/protocol';
import { int64OfKey } from '../grpc/int64.js';
import { type ActivatedJob, JobKind, ListenerEventType, type UserTaskProperties } from '../grpc/messages.js';

/**
 * Converts a job to the message that a worker receives.
 * @param businessId must be passed for a polled job, because only a pushed job has the business id in its record value
 */
export function activatedJob(key: Key, job: ValueOf<'JOB'>, businessId = job.businessId): ActivatedJob {
  return {
    key: int64OfKey(key),
    type: job.type,
    processInstanceKey: int64OfKey(job.processInstanceKey),
    bpmnProcessId: job.bpmnProcessId,
    processDefinitionVersion: job.processDefinitionVersion,
    processDefinitionKey: int64OfKey(job.processDefinitionKey),
    elementId: job.elementId,
    elementInstanceKey: int64OfKey(job.elementInstanceKey),
    customHeaders: job.customHeaders,
    worker: job.worker,
    retries: job.retries,
    deadline: job.deadline,
    variables: job.variables,
    tenantId: job.tenantId,
    kind: JobKind[job.jobKind],
    listenerEventType: ListenerEventType[job.jobListenerEventType],
    tags: job.tags,
    priority: job.priority,
    ...(job.leaseToken !== '' && { jobLeaseToken: job.leaseToken }),
    physicalTenantId: 'default',
    businessId,
    ...(job.jobKind === 'TASK_LISTENER' && { userTask: userTaskOf(job) }),
  };
}

/** Returns the user task properties of a task listener's job, omitting the empty ones. */
function userTaskOf(job: ValueOf<'JOB'>): UserTaskProperties {
  const task = userTaskOfHeaders(job.customHeaders);
  const { action, assignee, dueDate, followUpDate, formKey } = task;
  return {
    ...(action !== '' && { action }),
    ...(assignee !== '' && { assignee }),
    candidateGroups: task.candidateGroupsList,
    candidateUsers: task.candidateUsersList,
    changedAttributes: task.changedAttributes,
    ...(dueDate !== '' && { dueDate }),
    ...(followUpDate !== '' && { followUpDate }),
    ...(formKey !== NO_KEY && { formKey: int64OfKey(formKey) }),
    priority: task.priority,
    userTaskKey: int64OfKey(task.userTaskKey),
  };
}
