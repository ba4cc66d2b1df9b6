/** Activates jobs for a worker. If the worker has disconnected, the jobs are yielded at once. */
import type { jobActivationRequest, Read } from '@grevy/api';
import type { PollClient, PolledJob } from '@grevy/gateway';
import { activateJobs as activate } from '@grevy/gateway/commands/activate-jobs';
import { keyToText, NO_KEY, type JsonDocument, userTaskOfHeaders } from '@grevy/protocol';
import { DeliveredResponse } from '../response.js';
import type { Call } from '../call.js';
import { JsonPart } from '../json-value.js';
import { invalidArgument } from '../problem.js';

export async function activateJobs(
  request: Read<typeof jobActivationRequest>,
  call: Call,
): Promise<DeliveredResponse> {
  checkRequest(request);
  const jobs: PolledJob[] = [];
  await new Promise<void>((resolve, reject) => {
    const stop = call.send(activate, {
      jobType: request.type,
      worker: request.worker ?? '',
      peer: call.peer,
      timeoutMs: Number(request.timeout),
      maxJobs: request.maxJobsToActivate,
      fetchVariables: request.fetchVariable ?? [],
      fetchesBusinessIds: true,
      withLease: request.withLease,
      requestTimeoutMs: Number(request.requestTimeout ?? 0n),
      tenantFilter: request.tenantFilter ?? 'PROVIDED',
      tenantIds: request.tenantIds ?? [],
      client: new CollectingClient(call, jobs, resolve, reject),
    });
    call.onGone(stop);
  });
  return new DeliveredResponse({ jobs: jobs.map(jobOf) }, () => yieldJobs(jobs.splice(0), call));
}

/**
 * Collects the jobs of all partitions for one response. It is a class, because an object literal with a getter is slow to create.
 */
class CollectingClient implements PollClient {
  constructor(
    private readonly call: Call,
    private readonly jobs: PolledJob[],
    readonly complete: () => void,
    private readonly reject: (error: Error) => void,
  ) {}

  get gone(): boolean {
    return this.call.gone;
  }

  send(activated: readonly PolledJob[]): void {
    for (const job of activated) this.jobs.push(job);
  }

  fail(error: Error): void {
    yieldJobs(this.jobs.splice(0), this.call);
    this.reject(error);
  }
}

function checkRequest({ type, timeout, maxJobsToActivate }: Read<typeof jobActivationRequest>): void {
  const validationErrors = [
    ...(type.trim() === '' ? ['No type provided'] : []),
    ...(timeout < 1n ? [`The value for timeout is '${timeout}' but must be greater than 0`] : []),
    ...(maxJobsToActivate < 1
      ? [`The value for maxJobsToActivate is '${maxJobsToActivate}' but must be greater than 0`]
      : []),
  ];
  if (validationErrors.length > 0) throw invalidArgument(`${validationErrors.join('. ')}.`);
}

/** Serializes a job. Its two JSON documents come last, so that `JSON.stringify` can write all other fields in one call. */
function jobOf({ key, job, businessId, rootProcessInstanceKey }: PolledJob): JsonPart {
  const fields = JSON.stringify({
    type: job.type,
    processDefinitionId: job.bpmnProcessId,
    processDefinitionVersion: job.processDefinitionVersion,
    elementId: job.elementId,
    worker: job.worker,
    retries: job.retries,
    deadline: job.deadline,
    tenantId: job.tenantId,
    jobKey: keyToText(key),
    processInstanceKey: keyToText(job.processInstanceKey),
    processDefinitionKey: keyToText(job.processDefinitionKey),
    elementInstanceKey: keyToText(job.elementInstanceKey),
    kind: job.jobKind,
    listenerEventType: job.jobListenerEventType,
    userTask: job.jobKind === 'TASK_LISTENER' ? userTaskOf(job.customHeaders) : null,
    tags: job.tags,
    rootProcessInstanceKey: rootProcessInstanceKey === undefined ? null : keyToText(rootProcessInstanceKey),
    businessId: businessId ?? null,
    priority: job.priority,
    physicalTenantId: 'default',
    jobLeaseToken: job.leaseToken || null,
  });
  return new JsonPart(
    `${fields.slice(0, -1)},"customHeaders":${job.customHeaders},"variables":${job.variables}}`,
  );
}

function userTaskOf(headers: JsonDocument): object {
  const task = userTaskOfHeaders(headers);
  return {
    action: task.action,
    assignee: task.assignee || null,
    candidateGroups: task.candidateGroupsList,
    candidateUsers: task.candidateUsersList,
    changedAttributes: task.changedAttributes,
    dueDate: task.dueDate || null,
    followUpDate: task.followUpDate || null,
    formKey: task.formKey === NO_KEY ? null : keyToText(task.formKey),
    priority: task.priority,
    userTaskKey: keyToText(task.userTaskKey),
  };
}

function yieldJobs(jobs: readonly PolledJob[], call: Call): void {
  call.services.gateway.undelivered.yieldJobs(jobs, 'CLIENT_GONE');
}
