/** Cancels and publishes existing jobs, and collects their variables (spec 13 §2). */
import {
  documentEntries,
  documentFromEntries,
  EMPTY_DOCUMENT,
  type JsonDocument,
  type Key,
  NO_SECRET_PLACES,
  type SecretPlace,
  VALUE_TYPES,
  type ValueOf,
} from '@grevy/protocol';
import {
  CREDENTIAL_INPUT,
  credentialReferenceOf,
  JOB_TYPES_WITH_CREDENTIAL,
} from '@grevy/protocol/stored-credentials';
import type { ElementContext } from '../../elements/element.js';
import { businessIdOfJob } from '../instances/business-ids.js';
import { isSuspended } from '../../state/suspended-elements.js';
import { resolveJobIncident } from '../incidents/incidents.js';
import type { EngineState } from '../../state/engine-state.js';
import { restrictsActivation } from '../../state/job-policies.js';
import { PermitBudget } from '../../job-policies/permit-budget.js';
import { visibleVariables } from '../../state/variable-scopes.js';
import type { Processing } from '../../kernel/processing.js';
import { newLeaseToken } from './job-leases.js';

/** Cancels the job of an element that is being terminated, and closes the job's incident. */
export function cancelJobOf(context: ElementContext): void {
  const { processing, key } = context;
  const jobKey = processing.state.instanceOf(key).jobKey;
  const job = processing.state.jobs.get(jobKey);
  if (job === undefined) return;
  processing.event('JOB', 'CANCELED', jobKey, job.value);
  resolveJobIncident(processing, jobKey);
}

/**
 * Notifies the gateways that a job is available, so that they activate it for a long poll or for a job stream with free capacity
 * (ADR 28).
 */
export function publishWork(processing: Processing, job: ValueOf<'JOB'>): void {
  const { state } = processing;
  if (isWithheld(state, job)) return;
  const policies = state.jobPolicies.governing(job);
  if (policies.length === 0 || new PermitBudget(state.jobPolicies).available(policies) > 0)
    notifyJobsAvailable(processing, job.type, job.tenantId);
}

/**
 * Pushes a new job to a job stream. If a job policy limits the job's activations or timeouts, the job is only announced, and
 * workers must poll for it. That is because a pushed job already counts as activated while it waits in the stream's buffer, and
 * could time out there (spec 13 §2.3).
 */
export function publishNewJob(processing: Processing, jobKey: Key, job: ValueOf<'JOB'>): void {
  const { state } = processing;
  const isLimited = state.jobPolicies
    .governing(job)
    .some((policy) => restrictsActivation(policy) || policy.maxTimeouts > 0);
  if (isLimited) publishWork(processing, job);
  else if (!isWithheld(state, job)) pushOrNotify(processing, jobKey, job);
}

function isWithheld(state: EngineState, job: ValueOf<'JOB'>): boolean {
  return isSuspended(state, job) || state.isBanned(job.processInstanceKey);
}

function pushOrNotify(processing: Processing, jobKey: Key, job: ValueOf<'JOB'>): void {
  const { state, environment } = processing;
  const stream = environment.jobStreams.streamFor(job.type, job.tenantId, job.bpmnProcessId);
  const withLease = stream?.withLease === true;
  if (stream === undefined || state.imports.isOnHold) {
    notifyJobsAvailable(processing, job.type, job.tenantId);
    return;
  }
  const pushed = VALUE_TYPES.JOB.value.with(job, {
    deadline: processing.now + stream.timeoutMs,
    worker: stream.worker,
    variables: EMPTY_DOCUMENT,
    leaseToken: withLease ? newLeaseToken(processing, 0) : '',
  });
  processing.newEvent('JOB_BATCH', 'ACTIVATED', {
    type: job.type,
    worker: stream.worker,
    timeout: stream.timeoutMs,
    maxJobsToActivate: -1,
    jobKeys: [jobKey],
    jobs: [pushed],
    truncated: false,
    tenantIds: [],
    variables: [],
    fetchesBusinessIds: false,
    businessIds: [],
    rootProcessInstanceKeys: [],
    withLease,
    lastAttempts: 'MIXED',
    isLastAttempt: false,
    reportsDrained: false,
    isDrained: false,
  });
  const variables = variablesOfJob(state, job, stream.fetchVariables);
  const secretPlaces = secretPlacesOfJob(state, job, stream.fetchVariables);
  const businessId = stream.fetchesBusinessIds === true ? businessIdOfJob(state, jobKey, job) : '';
  processing.afterCommit({
    kind: 'push-job',
    push: {
      key: jobKey,
      job: VALUE_TYPES.JOB.value.with(pushed, { variables, secretPlaces, businessId }),
      streamId: stream.streamId,
      gatewayId: stream.gatewayId,
    },
  });
}

/**
 * Returns the variables that a job fetches. A task listener also sees the variables of the pending change, which shadow variables
 * of the same name (spec 31 §5).
 */
export function variablesOfJob(
  state: EngineState,
  job: ValueOf<'JOB'>,
  fetchVariables: readonly string[],
): JsonDocument {
  const visible = visibleVariables(state, job.elementInstanceKey, fetchVariables);
  if (job.jobKind !== 'TASK_LISTENER') return visible;
  const waiting = state.userTasks.ofElement(job.elementInstanceKey)?.change.value.variables ?? EMPTY_DOCUMENT;
  const fetched = documentEntries(waiting).filter(
    ([name]) => fetchVariables.length === 0 || fetchVariables.includes(name),
  );
  return documentFromEntries(new Map([...documentEntries(visible), ...fetched]));
}

/**
 * Returns the locations of secret references in a job's variables. Only an element's own job gets the secrets of its input
 * mappings; listener jobs and jobs inside a sub-process, such as an agent's tools, do not (ADR 225).
 */
export function secretPlacesOfJob(
  state: EngineState,
  { type, jobKind, elementInstanceKey }: ValueOf<'JOB'>,
  fetchVariables: readonly string[],
): readonly SecretPlace[] {
  const isOwnJob = jobKind === 'BPMN_ELEMENT' || jobKind === 'AD_HOC_SUB_PROCESS';
  if (!isOwnJob || !state.hasLocalVariables(elementInstanceKey)) return NO_SECRET_PLACES;
  const fetched =
    fetchVariables.length === 0
      ? state.localVariables(elementInstanceKey)
      : [...new Set(fetchVariables)].map((name) => state.localVariable(elementInstanceKey, name));
  const places = fetched.flatMap((variable) => variable?.secretPlaces ?? NO_SECRET_PLACES);
  if (places.length === 0) return NO_SECRET_PLACES;
  if (!JOB_TYPES_WITH_CREDENTIAL.has(type) || !choosesCredential(state, elementInstanceKey)) return places;
  // If the connector uses a stored credential, it ignores the `authentication` fields, so their secrets are not resolved. The
  // Modeler leaves those fields in the model, and they may name secrets that no longer exist (spec 34 §3.5).
  return places.filter(({ path }) => path[path[0] === 'graphql' ? 1 : 0] !== 'authentication');
}

function choosesCredential(state: EngineState, elementInstanceKey: Key): boolean {
  const element = state.modelElement(state.instanceOf(elementInstanceKey).value);
  const targets = ('inputMappings' in element ? element.inputMappings?.targets : undefined) ?? [];
  return targets.some(
    ({ name, source }) => name === CREDENTIAL_INPUT && credentialReferenceOf(`=${source}`) !== undefined,
  );
}

export function notifyJobsAvailable(processing: Processing, jobType: string, tenantId?: string): void {
  processing.afterCommit({ kind: 'jobs-available', jobType, tenantId });
}
