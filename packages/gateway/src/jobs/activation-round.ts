/**
 * One round of job activation: asks the partitions for jobs, one after the other, until the request is satisfied
 * (spec 01 §4.1).
 *
 * Invariant: a job that an engine has activated is sent to the client, or yielded.
 */
import {
  type Bus,
  type CommandOutcome,
  type CommandRequest,
  NO_KEY,
  upgradeNotFinishedMessage,
  VALUE_TYPES,
  type ValueOf,
  UNDELIVERED_JOB_MESSAGES,
} from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import { CLIENT_GONE, rejected, UpgradeNotFinishedError } from '../errors.js';
import type { GrpcError } from '../grpc/status.js';
import { MAX_REPEATS_FOR_SECRETS } from '../limits.js';
import type { Logger } from '../logger.js';
import { type PartitionTable, eligiblePartitionsFrom } from '../routing/partitions.js';
import { type JobSecrets, needsSecrets } from '../secrets/job-secrets.js';
import type { GatewaySettings } from '../settings.js';
import type { UndeliveredJobs } from './undelivered-jobs.js';
import type { HoldAlone } from './last-attempts.js';
import type { Poll, PolledJob, PollRequest } from './poll.js';
import { fitIntoMessage } from './response-size.js';
import type { StartPartitions } from './start-partitions.js';
import { type AddTraceContext, traceContextAdder } from './trace-context.js';

export type RoundResult =
  /**
   * `satisfied` if the client got as many jobs as it asked for, so that there may be more; `drained` if every partition has
   * responded and has none left.
   */
  | { readonly kind: 'delivered'; readonly satisfied: boolean; readonly drained: boolean }
  /** Nothing to deliver; `exhausted` if the last partition that failed did so because it is too busy. */
  | { readonly kind: 'empty'; readonly exhausted: boolean }
  | { readonly kind: 'failed'; readonly error: GrpcError }
  | { readonly kind: 'client-gone' };

type LastAttemptMode = ValueOf<'JOB_BATCH'>['lastAttempts'];

export class ActivationRounds {
  readonly #addTraceContext: AddTraceContext;

  constructor(
    private readonly bus: Bus,
    private readonly startPartitions: StartPartitions,
    private readonly undelivered: UndeliveredJobs,
    private readonly secrets: Pick<JobSecrets, 'inject'>,
    private readonly settings: GatewaySettings,
    private readonly logger: Logger,
  ) {
    this.#addTraceContext = traceContextAdder(settings.tracing);
  }

  /** @param holdAlone undefined if the worker may not get a last attempt now */
  async run(poll: Poll, table: PartitionTable, holdAlone: HoldAlone | undefined): Promise<RoundResult> {
    const { jobType, maxJobs } = poll.request;
    let remaining = maxJobs;
    let delivered = false;
    let exhausted = false;
    let allResponded = true;
    let repeats = 0;
    if (remaining < 1) return { kind: 'empty', exhausted };
    for (const partitionId of eligiblePartitionsFrom(table, this.startPartitions.next(jobType, table))) {
      let truncated = true;
      while (truncated && remaining > 0) {
        if (poll.client.gone) return { kind: 'client-gone' };
        const mode = holdAlone === undefined || delivered ? 'SKIPPED' : 'ALONE';
        const outcome = await this.#activate(poll.request, partitionId, remaining, mode);
        truncated = false;
        if (outcome.kind === 'rejected') return { kind: 'failed', error: rejected(outcome) };
        if (needsUpgrade(outcome) && poll.request.withLease === true && !delivered)
          return {
            kind: 'failed',
            error: new UpgradeNotFinishedError(upgradeNotFinishedMessage('A job lease')),
          };
        if (outcome.kind === 'failed') {
          allResponded = false;
          exhausted = outcome.code === 'RESOURCE_EXHAUSTED';
          this.logger.debug({ jobType, partitionId, outcome }, 'A partition activated no jobs');
        } else if (outcome.record.valueType === 'JOB_BATCH') {
          const batch = outcome.record.value;
          let jobs = this.#jobsOf(batch);
          if (jobs.some(needsSecrets)) jobs = await this.#withSecrets(jobs);
          remaining -= jobs.length;
          // Others may wait behind the jobs that have not got their secrets.
          const hasWithheld = jobs.length < batch.jobs.length;
          if (hasWithheld) repeats += 1;
          truncated = hasWithheld ? repeats <= MAX_REPEATS_FOR_SECRETS : batch.truncated;
          const [first] = jobs;
          if (first !== undefined) {
            const sent = this.#deliver(poll, jobs);
            if (sent === 'client-gone') return { kind: 'client-gone' };
            if (sent === 'sent') delivered = true;
            if (sent === 'sent' && batch.isLastAttempt) {
              holdAlone?.(first.key);
              return { kind: 'delivered', satisfied: true, drained: false };
            }
          }
        }
      }
      if (remaining < 1) break;
    }
    // The poll ends with what it has, and wakes the next one for the jobs that are left.
    if (repeats > MAX_REPEATS_FOR_SECRETS) return { kind: 'delivered', satisfied: true, drained: false };
    if (!delivered) return { kind: 'empty', exhausted };
    return { kind: 'delivered', satisfied: remaining < 1, drained: remaining > 0 && allResponded };
  }

  /** Until every broker is upgraded, last attempts come with other jobs, and at a still lower level without business ids. */
  async #activate(
    request: PollRequest,
    partitionId: number,
    maxJobs: number,
    mode: LastAttemptMode,
  ): Promise<CommandOutcome> {
    const send = (sent: PollRequest, lastAttempts: LastAttemptMode) =>
      this.bus.send(activation(sent, partitionId, maxJobs, lastAttempts), this.settings.requestTimeoutMs);
    let outcome = await send(request, mode);
    if (needsUpgrade(outcome)) outcome = await send(request, 'MIXED');
    if (needsUpgrade(outcome) && request.fetchesBusinessIds === true)
      outcome = await send({ ...request, fetchesBusinessIds: false }, 'MIXED');
    return outcome;
  }

  #jobsOf({
    jobKeys,
    jobs,
    fetchesBusinessIds,
    businessIds,
    rootProcessInstanceKeys,
  }: ValueOf<'JOB_BATCH'>): readonly PolledJob[] {
    return jobKeys.flatMap((key, index): readonly PolledJob[] => {
      const job = jobs[index];
      if (job === undefined) return [];
      const traced = this.#addTraceContext({ key, job });
      if (!fetchesBusinessIds) return [traced];
      const businessId = businessIds.at(index) ?? '';
      const rootProcessInstanceKey = rootProcessInstanceKeys.at(index) ?? job.processInstanceKey;
      return [{ ...traced, rootProcessInstanceKey, ...(businessId === '' ? {} : { businessId }) }];
    });
  }

  /** Leaves out the jobs that have been given back. */
  async #withSecrets(jobs: readonly PolledJob[]): Promise<readonly PolledJob[]> {
    const injected = await Promise.all(jobs.map((job) => this.secrets.inject(job)));
    return injected.filter((job) => job !== undefined);
  }

  /** Sends the jobs of one batch as one message; yields what does not reach the client. */
  #deliver({ client }: Poll, items: readonly PolledJob[]): 'sent' | 'nothing-fits' | 'client-gone' {
    if (client.gone) {
      this.undelivered.yieldJobs(items, CLIENT_GONE);
      return 'client-gone';
    }
    const maxBytes = this.settings.maxMessageSizeBytes;
    const { fitting, tooMany } = fitIntoMessage(items, maxBytes);
    this.undelivered.yieldJobs(tooMany, `${UNDELIVERED_JOB_MESSAGES.tooLarge} ${maxBytes}`);
    if (fitting.length === 0) return 'nothing-fits';
    try {
      client.send(fitting);
      return 'sent';
    } catch (error) {
      const cause = messageOf(error);
      this.undelivered.yieldJobs(fitting, `${CLIENT_GONE}, failed with: ${cause}`);
      return 'client-gone';
    }
  }
}

function needsUpgrade(outcome: CommandOutcome): boolean {
  return outcome.kind === 'failed' && outcome.code === 'UPGRADE_NOT_FINISHED';
}

function activation(
  request: PollRequest,
  partitionId: number,
  maxJobs: number,
  lastAttempts: LastAttemptMode,
): CommandRequest<'JOB_BATCH'> {
  return {
    partitionId,
    valueType: 'JOB_BATCH',
    intent: 'ACTIVATE',
    key: NO_KEY,
    value: VALUE_TYPES.JOB_BATCH.value.create({
      type: request.jobType,
      worker: request.worker,
      timeout: request.timeoutMs,
      maxJobsToActivate: maxJobs,
      variables: request.fetchVariables,
      fetchesBusinessIds: request.fetchesBusinessIds ?? false,
      withLease: request.withLease ?? false,
      tenantIds: request.tenantIds,
      lastAttempts,
      jobKeys: [],
      jobs: [],
    }),
    authorizedTenants: request.authorizedTenants,
    sender: request.restriction?.sender,
  };
}
