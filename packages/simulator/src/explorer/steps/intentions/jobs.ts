/** Scenario steps in which workers handle jobs, including the jobs of listeners and of ad-hoc sub-processes. */
import type { ValueOf } from '@grevy/protocol';
import { drawVariables, ERROR_CODES } from '../../models/names.js';
import { replayedRowsOf } from '../../engine-rows.js';
import type { Fields, Intention } from '../intention.js';
import type { Situation } from '../situation.js';
import { drawAdHocElements, REQUEST_TIMEOUT_MS } from './instances.js';
import { drawTaskChanges } from './user-tasks.js';

type Job = ValueOf<'JOB'>;

export const JOB_INTENTIONS: readonly Intention[] = [
  {
    operations: /\{jobKey\}\/completion$|^CompleteJob$/,
    weight: 22,
    isEssential: true,
    draw: onJob(complete),
  },
  {
    operations: /\/jobs\/activation$|^ActivateJobs$|^StreamActivatedJobs$/,
    weight: 4,
    draw: onJob(activate),
  },
  { operations: /\{jobKey\}\/failure$|^FailJob$/, weight: 5, draw: onJob(fail) },
  { operations: /\{jobKey\}\/error$|^ThrowError$/, weight: 4, draw: onJob(throwError) },
  { operations: /^UpdateJobPriority$/, weight: 1, draw: onJob(update) },
  { operations: /\/jobs\/batch-update$/, weight: 1, draw: onJob(updateMany) },
  { operations: /^UpdateJobTimeout$/, weight: 1, draw: onJob(update, /ACTIVATED/) },
  {
    operations: /^PATCH \/jobs\/|^UpdateJobRetries$/,
    weight: 4,
    isEssential: true,
    draw: onJob(update, /FAILED|ACTIVATED/),
  },
  { operations: /^PUT \/grevy\/job-policies$|\/job-policies\/pause$/, weight: 3, draw: onJob(setPolicy) },
  { operations: /\/job-policies\/(resumption|deletion)$/, weight: 1, draw: liftPolicy },
  { operations: /\/jobs\/retry-now$/, weight: 2, draw: onJob(retryNow, /FAILED/) },
  { operations: /\/jobs\/release$/, weight: 1, draw: onJob(release, /ACTIVATED/) },
];

function onJob(draw: (situation: Situation, job: Job) => Fields, states = /ACTIVAT/): Intention['draw'] {
  return (situation) => {
    const { dice, product } = situation;
    const jobs = replayedRowsOf(product, (state) => state.jobs);
    const job = dice.anyOf(dice.chance(0.95) ? jobs.filter(({ state }) => states.test(state)) : jobs);
    return (
      job && {
        jobKey: situation.placeholder('job', job.key),
        ...drawLease(situation, job.value),
        ...draw(situation, job.value),
      }
    );
  };
}

/** Adds the lease token to most requests for a leased job. */
function drawLease({ dice }: Situation, { leaseToken }: Job): Fields {
  const hasToken = leaseToken !== '' && dice.chance(0.7);
  return hasToken ? { jobLeaseToken: leaseToken } : {};
}

function complete(situation: Situation, job: Job): Fields {
  const { dice } = situation;
  const takesVariables = job.jobKind !== 'TASK_LISTENER' && dice.chance(0.5);
  return {
    variables: takesVariables ? drawVariables(dice, 0.3) : undefined,
    result: drawResult(situation, job),
  };
}

function drawResult(situation: Situation, job: Job): Fields | undefined {
  const { dice } = situation;
  const nothing = {
    ...{ denied: undefined, deniedReason: undefined, corrections: undefined, activateElements: undefined },
    ...{ isCompletionConditionFulfilled: undefined, isCancelRemainingInstances: undefined },
  };
  if (job.jobKind === 'TASK_LISTENER') {
    if (dice.uses('denials', 0.3))
      return { ...nothing, type: 'userTask', denied: true, deniedReason: 'Too much' };
    if (dice.uses('corrections', 0.4))
      return { ...nothing, type: 'userTask', corrections: drawTaskChanges(situation) };
  }
  const scope = situation.elementInstances.find(({ key }) => key === job.elementInstanceKey);
  if (job.jobKind !== 'AD_HOC_SUB_PROCESS' || scope === undefined) return undefined;
  const isFulfilled = dice.chance(0.3);
  return {
    ...nothing,
    type: 'adHocSubProcess',
    activateElements: isFulfilled ? undefined : drawAdHocElements(situation, scope),
    isCompletionConditionFulfilled: isFulfilled,
    isCancelRemainingInstances: dice.chance(0.3),
  };
}

function activate({ dice }: Situation, { type, tenantId }: Job): Fields {
  return {
    type,
    worker: dice.oneOf(['north', 'south']),
    timeout: dice.oneOf([5000, 60_000]),
    maxJobsToActivate: dice.integer(1, 3),
    requestTimeout: dice.oneOf([-1, REQUEST_TIMEOUT_MS]),
    tenantIds: [tenantId],
    withLease: dice.uses('leases', 0.6),
  };
}

function fail({ dice }: Situation): Fields {
  return { retries: dice.oneOf([0, 0, 1]), errorMessage: dice.oneOf(['Out of stock', 'Timed out']) };
}

function throwError({ dice }: Situation): Fields {
  return { errorCode: dice.oneOf([...ERROR_CODES, 'uncaught']) };
}

function update({ dice }: Situation): Fields {
  const [retries, timeout] = [dice.integer(1, 3), dice.oneOf([0, 5000, 60_000])];
  const priority = dice.oneOf([-5, 0, 9]);
  return { retries, timeout, priority, changeset: { retries, ...(dice.chance(0.4) && { priority }) } };
}

function updateMany(situation: Situation, { type }: Job): Fields {
  return { ...update(situation), filter: { type } };
}

function retryNow(situation: Situation, job: Job): Fields {
  const ofJob = {
    processInstanceKey: undefined,
    jobType: undefined,
    processDefinitionId: undefined,
    tenantId: undefined,
  };
  return situation.dice.oneOf<Fields>([
    ofJob,
    {
      ...ofJob,
      jobKey: undefined,
      processInstanceKey: situation.placeholder('processInstance', job.processInstanceKey),
    },
    { ...ofJob, jobKey: undefined, ...drawFilter(situation, job) },
  ]);
}

function release(situation: Situation, job: Job): Fields {
  return { worker: job.worker, ...drawFilter(situation, job) };
}

function drawFilter({ dice }: Situation, { type, bpmnProcessId, tenantId }: Job): Fields {
  return {
    jobType: type,
    processDefinitionId: dice.chance(0.3) ? bpmnProcessId : undefined,
    tenantId: dice.chance(0.3) ? tenantId : undefined,
  };
}

function setPolicy({ dice }: Situation, { type, tenantId, bpmnProcessId, elementId }: Job): Fields {
  const depth = dice.integer(0, 2);
  return {
    tenantId,
    jobType: type,
    processDefinitionId: depth > 0 ? bpmnProcessId : undefined,
    elementId: depth > 1 ? elementId : undefined,
    // The backoff is constant. A growing backoff has jitter that depends on keys, so it would differ between two runs that are
    // compared with each other.
    backoff: dice.chance(0.5) ? { initialDelayMs: 5000, factor: 2, maxDelayMs: 5000 } : undefined,
    maxTimeouts: dice.chance(0.5) ? 1 : undefined,
    paused: dice.chance(0.1),
    maxActive: dice.chance(0.6) ? dice.integer(1, 2) : undefined,
    rate: dice.chance(0.4) ? { activations: 1, periodMs: 10_000 } : undefined,
  };
}

function liftPolicy({ dice, product }: Situation): Fields | undefined {
  const policy = dice.anyOf([...product.replayedStateOf(1).jobPolicies.all()])?.value;
  if (policy === undefined) return undefined;
  const { tenantId, jobType, bpmnProcessId, elementId } = policy;
  return {
    tenantId,
    jobType,
    processDefinitionId: bpmnProcessId || undefined,
    elementId: elementId || undefined,
  };
}
