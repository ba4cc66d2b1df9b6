/**
 * Ends the retry backoff of jobs, or releases the jobs of a dead worker (spec 38 §5). Each command returns the number of affected
 * jobs.
 */
import {
  FIRST_JOB_RECOVERY_PARTITION_ID,
  isPermittedAnywhere,
  isRepair,
  type JobRecoveryValue,
  repairingAccess,
  perResource,
  VALUE_TYPES,
} from '@grevy/protocol';
import { authorize } from '../authorize.js';
import type { Caller } from '../caller.js';
import type { CommandServices, UnaryCommand } from '../command.js';
import { invalidArgument } from '../errors.js';
import type { GivenKey } from '../given-key.js';
import { newCommand } from '../routing/record-command.js';

/** Selects among the jobs that the caller may update. An omitted field matches every job. */
export interface JobFilter {
  readonly jobType?: string | undefined;
  readonly processDefinitionId?: string | undefined;
  readonly tenantId?: string | undefined;
}

export interface RetryJobsNow extends JobFilter {
  readonly jobKey?: GivenKey | undefined;
  readonly processInstanceKey?: GivenKey | undefined;
}

export interface ReleaseJobs extends JobFilter {
  readonly worker: string;
  readonly confirmedJobs?: JobRecoveryValue['confirmedJobs'] | undefined;
}

const PERMISSION = 'PROCESS_DEFINITION.UPDATE_PROCESS_INSTANCE';

export const retryJobsNow: UnaryCommand<RetryJobsNow, number> = {
  permission: perResource(PERMISSION),
  execute: async (request, caller, services) => {
    const { jobKey, processInstanceKey, jobType, processDefinitionId, tenantId } = request;
    if ([jobKey, processInstanceKey, jobType].filter((each) => each !== undefined).length !== 1)
      throw invalidArgument('Expected exactly one of jobKey, processInstanceKey and jobType');
    const givenKey = jobKey ?? processInstanceKey;
    if (givenKey === undefined) return onAllPartitions('RETRY', request, caller, services);
    if ((processDefinitionId ?? tenantId) !== undefined)
      throw invalidArgument('Expected processDefinitionId and tenantId only with a jobType');
    const noun = jobKey === undefined ? 'process instance' : 'job';
    const { value } = await services.commands.sendByKey(
      {
        valueType: 'JOB_RECOVERY',
        intent: 'RETRY',
        valueFor: (key) =>
          VALUE_TYPES.JOB_RECOVERY.value.create(
            jobKey === undefined ? { processInstanceKey: key } : { jobKey: key },
          ),
        unknownKey: (key) => `Expected to retry ${noun} with key '${key}', but no such ${noun} was found`,
      },
      givenKey,
      caller,
    );
    return value.count;
  },
};

export const releaseJobs: UnaryCommand<ReleaseJobs, number> = {
  permission: perResource(PERMISSION),
  execute: (request, caller, services) => onAllPartitions('RELEASE', request, caller, services),
};

/**
 * Sends the command to each partition directly and sums the counts. It does not use command distribution, which can deliver late:
 * a late RELEASE would take away jobs that the restarted worker has activated since.
 */
async function onAllPartitions(
  intent: 'RETRY' | 'RELEASE',
  request: Partial<ReleaseJobs>,
  caller: Caller,
  { commands, partitions, tenants }: CommandServices,
): Promise<number> {
  for (const name of ['jobType', 'processDefinitionId', 'tenantId'] as const) {
    // Reject a blank filter, so that an unset variable in a script does not select all jobs.
    if (request[name]?.trim() === '') throw invalidArgument(`Expected ${name} not to be blank`);
  }
  const { jobType = '', processDefinitionId: bpmnProcessId = '', tenantId = '', worker = '' } = request;
  const access = isRepair('JOB_RECOVERY', intent) ? repairingAccess(caller.access) : caller.access;
  if (bpmnProcessId !== '') authorize(access, PERMISSION, bpmnProcessId);
  else if (!isPermittedAnywhere(access.permissions, PERMISSION)) authorize(access, PERMISSION);
  if (tenantId !== '') tenants.ofRequest('RecoverJobs', tenantId, caller.access);
  // The engine takes an empty list for no condition, and would release all jobs.
  if (request.confirmedJobs?.length === 0) return 0;
  const { confirmedJobs = [] } = request;
  const command = newCommand('JOB_RECOVERY', intent, {
    jobType,
    bpmnProcessId,
    tenantId,
    worker,
    confirmedJobs,
  });
  const countOn = async (partitionId: number): Promise<number> =>
    (await commands.sendTo(partitionId, command, caller)).value.count;
  const first = await countOn(FIRST_JOB_RECOVERY_PARTITION_ID);
  const otherIds = partitions.current()?.ids.filter((id) => id !== FIRST_JOB_RECOVERY_PARTITION_ID) ?? [];
  return (await Promise.all(otherIds.map(countOn))).reduce((sum, count) => sum + count, first);
}
