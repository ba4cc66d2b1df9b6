/**
 * One round of job activation: asks the partitions that may have jobs, one after the other, until the request is
 * satisfied (spec 01 §4.1).
 *
 * Invariant: a job that an engine has activated is sent to the client, or yielded.
 */
import {
  type Bus,
  type CommandOutcome,
  type CommandRequest,
  NO_KEY,
  VALUE_TYPES,
  type ValueOf,
} from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import { rejected } from '../errors.js';
import type { GrpcError } from '../grpc/status.js';
import { MAX_REPEATS_FOR_SECRETS, MIN_LONG_POLL_MS } from '../limits.js';
import type { Logger } from '../logger.js';
import { type PartitionTable, eligiblePartitionsFrom } from '../routing/partitions.js';
import { type JobSecrets, needsSecrets } from '../secrets/job-secrets.js';
import type { GatewaySettings } from '../settings.js';
import type { UndeliveredJobs } from './undelivered-jobs.js';
import type { JobLocations } from './job-locations.js';
import type { JobLocator } from './job-locator.js';
import type { HoldAlone } from './last-attempts.js';
import type { Poll, PolledJob, PollRequest } from './poll.js';
import { fitIntoMessage } from './response-size.js';
import { StartPartitions } from './start-partitions.js';
import { type AddTraceContext, traceContextAdder } from './trace-context.js';

export type RoundResult =
  | { readonly kind: 'delivered' }
  /** No job was delivered. `exhausted` is true if the last partition that failed was overloaded. */
  | { readonly kind: 'empty'; readonly exhausted: boolean }
  | { readonly kind: 'failed'; readonly error: GrpcError }
  | { readonly kind: 'client-gone' };

/** Runs one activation round for a poll. Never rejects. */
export type RunRound = (poll: Poll) => Promise<RoundResult>;

interface Round {
  readonly poll: Poll;
  readonly locations: JobLocations;
  /**
   * Is called when the worker gets a job whose next timeout would raise an incident. Such a job must be delivered alone. The
   * field is therefore cleared once the round has delivered other jobs. It is also undefined if the worker must not get such a
   * job at all.
   */
  holdAlone: HoldAlone | undefined;
  remaining: number;
  repeatsForSecrets: number;
  hasDelivered: boolean;
  isExhausted: boolean;
}

export class ActivationRounds {
  readonly #addTraceContext: AddTraceContext;
  readonly #startPartitions = new StartPartitions();

  constructor(
    private readonly bus: Bus,
    private readonly locator: JobLocator,
    private readonly undelivered: UndeliveredJobs,
    private readonly secrets: Pick<JobSecrets, 'activated' | 'inject'>,
    private readonly settings: GatewaySettings,
    private readonly logger: Logger,
  ) {
    this.#addTraceContext = traceContextAdder(settings.tracing);
  }

  /**
   * Asks the partitions for jobs once, on behalf of a worker's poll.
   * @param holdAlone is called when the worker gets a job whose next timeout would raise an incident. Pass undefined if the
   * worker must not get such a job now.
   */
  async run(poll: Poll, table: PartitionTable, holdAlone: HoldAlone | undefined): Promise<RoundResult> {
    const { request } = poll;
    if (request.maxJobs < 1) return { kind: 'empty', exhausted: false };
    const locations = this.locator.locationsOf(request);
    const queriesAll = !locations.isComplete || request.waitMs < MIN_LONG_POLL_MS;
    const round: Round = {
      poll,
      locations,
      holdAlone,
      remaining: request.maxJobs,
      repeatsForSecrets: 0,
      hasDelivered: false,
      isExhausted: false,
    };
    const partitionIds = [
      ...eligiblePartitionsFrom(table, this.#startPartitions.next(request.jobType, table)),
    ];
    const unasked: number[] = [];
    for (const partitionId of partitionIds) {
      if (poll.client.gone) return { kind: 'client-gone' };
      const isClaimed = locations.isComplete && locations.claim(partitionId, round.holdAlone !== undefined);
      if (isClaimed || isInvalid(request)) {
        const result = await this.#takeFrom(partitionId, round);
        if (result !== undefined) return result;
      } else if (queriesAll) {
        unasked.push(partitionId);
      }
    }
    locations.isComplete = true;
    // Query all partitions concurrently, but use the results in order, so that the fastest partition does not starve the others.
    for (const [partitionId, hasJobs] of unasked.map((id) => [id, locations.query(id)] as const)) {
      if (!(await hasJobs)) continue;
      if (poll.client.gone) return { kind: 'client-gone' };
      locations.claim(partitionId, round.holdAlone !== undefined);
      const result = await this.#takeFrom(partitionId, round);
      if (result !== undefined) return result;
    }
    return resultOf(round);
  }

  /**
   * Activates jobs on one partition and delivers them. Returns the round's result, or undefined to continue with the next
   * partition.
   */
  async #takeFrom(partitionId: number, round: Round): Promise<RoundResult | undefined> {
    const { poll, locations } = round;
    while (!poll.client.gone) {
      const skipsLastAttempts = round.holdAlone === undefined;
      const outcome = await this.bus.send(
        activation(poll.request, partitionId, round.remaining, skipsLastAttempts ? 'SKIPPED' : 'ALONE'),
        this.settings.requestTimeoutMs,
      );
      if (outcome.kind !== 'accepted') return this.#failedAt(partitionId, round, outcome);
      if (outcome.record.valueType !== 'JOB_BATCH') return undefined;
      const batch = outcome.record.value;
      const isCut = batch.truncated || batch.isLastAttempt || batch.jobs.length >= round.remaining;
      const mayHaveMore = isCut && !batch.isDrained;
      locations.activated(partitionId, { hasJobs: batch.jobs.length > 0, mayHaveMore, skipsLastAttempts });
      let jobs = this.#jobsOf(batch);
      for (const job of jobs) this.secrets.activated(job);
      if (jobs.some(needsSecrets)) jobs = await this.#withSecrets(jobs);
      round.remaining -= jobs.length;
      const [first] = jobs;
      if (first !== undefined) {
        const sent = this.#deliver(poll, jobs);
        if (sent === 'client-gone') break;
        if (sent === 'sent' && batch.isLastAttempt) {
          round.holdAlone?.(first.key);
          return { kind: 'delivered' };
        }
        if (sent === 'sent') {
          round.hasDelivered = true;
          round.holdAlone = undefined;
        }
      }
      if (round.remaining < 1) return resultOf(round);
      // If jobs were withheld because their secrets are missing, activate again, because other jobs may wait behind them. After
      // `MAX_REPEATS_FOR_SECRETS` repetitions, the rest is left to the next poll.
      const hasWithheld = jobs.length < batch.jobs.length;
      if (hasWithheld && (round.repeatsForSecrets += 1) > MAX_REPEATS_FOR_SECRETS)
        return { kind: 'delivered' };
      if (!hasWithheld && !batch.truncated) return undefined;
    }
    return { kind: 'client-gone' };
  }

  #failedAt(
    partitionId: number,
    round: Round,
    outcome: Exclude<CommandOutcome, { readonly kind: 'accepted' }>,
  ): RoundResult | undefined {
    const { request } = round.poll;
    if (outcome.kind === 'rejected') {
      // The activation was rejected, for example during an import, so the partition still has its jobs. Keep the partition marked
      // as having jobs, so that the next poll goes there and gets the rejection too.
      round.locations.found(partitionId);
      return { kind: 'failed', error: rejected(outcome) };
    }
    round.isExhausted = outcome.code === 'RESOURCE_EXHAUSTED';
    if (round.isExhausted) round.locations.found(partitionId);
    else round.locations.unreachable(partitionId);
    this.locator.refreshSoon(partitionId);
    this.logger.debug({ jobType: request.jobType, partitionId, outcome }, 'A partition activated no jobs');
    return undefined;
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

  /** Injects secrets into the jobs. Jobs whose secrets cannot be resolved are returned to the broker and left out. */
  async #withSecrets(jobs: readonly PolledJob[]): Promise<readonly PolledJob[]> {
    const injected = await Promise.all(jobs.map((job) => this.secrets.inject(job)));
    return injected.filter((job) => job !== undefined);
  }

  /** Sends the jobs of one batch as one message, and yields the jobs that do not reach the client. */
  #deliver({ client }: Poll, items: readonly PolledJob[]): 'sent' | 'nothing-fits' | 'client-gone' {
    if (client.gone) {
      this.undelivered.yieldJobs(items, 'CLIENT_GONE');
      return 'client-gone';
    }
    const maxBytes = this.settings.maxMessageSizeBytes;
    const { fitting, tooMany } = fitIntoMessage(items, maxBytes);
    this.undelivered.yieldJobs(tooMany, 'RESPONSE_TOO_LARGE', { detail: ` ${maxBytes}` });
    if (fitting.length === 0) return 'nothing-fits';
    try {
      client.send(fitting);
      return 'sent';
    } catch (error) {
      this.undelivered.yieldJobs(fitting, 'CLIENT_GONE', { detail: `, failed with: ${messageOf(error)}` });
      return 'client-gone';
    }
  }
}

function resultOf({ hasDelivered, isExhausted }: Round): RoundResult {
  return hasDelivered ? { kind: 'delivered' } : { kind: 'empty', exhausted: isExhausted };
}

/**
 * Whether a poll is invalid. An invalid poll is always sent to a partition, so that the engine produces the rejection message.
 */
function isInvalid({ jobType, timeoutMs }: PollRequest): boolean {
  return jobType === '' || timeoutMs < 1;
}

function activation(
  request: PollRequest,
  partitionId: number,
  maxJobs: number,
  lastAttempts: ValueOf<'JOB_BATCH'>['lastAttempts'],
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
      reportsDrained: true,
      jobKeys: [],
      jobs: [],
    }),
    authorizedTenants: request.authorizedTenants,
    sender: request.restriction?.sender,
  };
}
