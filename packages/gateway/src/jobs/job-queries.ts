/**
 * Asks partitions whether they have jobs, without writing a record. Queries made in the same tick are batched into one request
 * per partition.
 */
import {
  type Bus,
  type CommandFailureCode,
  type CommandOutcome,
  type InputOf,
  type Key,
  NO_KEY,
  type QueriedPoll,
  VALUE_TYPES,
} from '@grevy/protocol';
import { MAX_JOB_QUERY_LENGTH } from '../limits.js';

export type QueryResult = 'jobs' | 'none' | 'unreachable';

interface Query {
  readonly poll: QueriedPoll;
  readonly result: Promise<QueryResult>;
  resolve(result: QueryResult): void;
}

interface Batch {
  /** The queries of the batch, keyed by `scopeIdOf`. */
  readonly queries: Map<string, Query>;
  length: number;
}

const UNREACHABLE: readonly CommandFailureCode[] = [
  'TIMEOUT',
  'NOT_SENT',
  'OUTCOME_UNKNOWN',
  'PARTITION_LEADER_MISMATCH',
];

export class JobQueries {
  /** The batches that have not been sent yet, by partition id. */
  readonly #unsent = new Map<number, Batch>();

  constructor(
    private readonly bus: Bus,
    private readonly requestTimeoutMs: number,
  ) {}

  /**
   * Asks whether a partition has jobs for a poll. The result covers all jobs whose creation was acknowledged before this call.
   */
  hasJobs(partitionId: number, scopeId: string, poll: QueriedPoll): Promise<QueryResult> {
    let batch = this.#unsent.get(partitionId);
    const shared = batch?.queries.get(scopeId);
    if (shared !== undefined) return shared.result;
    if (batch === undefined || batch.length + scopeId.length > MAX_JOB_QUERY_LENGTH) {
      this.#unsent.set(partitionId, (batch = { queries: new Map(), length: 0 }));
      void this.#sendSoon(partitionId, batch);
    }
    const { promise: result, resolve } = Promise.withResolvers<QueryResult>();
    batch.queries.set(scopeId, { poll, result, resolve });
    batch.length += scopeId.length;
    return result;
  }

  /** Returns those of a partition's jobs that are activated, or undefined if the partition does not respond. */
  async activatedAmong(partitionId: number, jobKeys: readonly Key[]): Promise<ReadonlySet<Key> | undefined> {
    const outcome = await this.#send(partitionId, { jobKeys });
    const record = outcome.kind === 'accepted' ? outcome.record : undefined;
    return record?.valueType === 'JOB_QUEUE' ? new Set(record.value.jobKeys) : undefined;
  }

  #send(
    partitionId: number,
    query: Pick<InputOf<'JOB_QUEUE'>, 'jobKeys' | 'polls'>,
  ): Promise<CommandOutcome> {
    const value = VALUE_TYPES.JOB_QUEUE.value.create({ tenantId: '', jobType: '', ...query });
    return this.bus.send(
      { partitionId, valueType: 'JOB_QUEUE', intent: 'QUERY', key: NO_KEY, value, authorizedTenants: [] },
      this.requestTimeoutMs,
    );
  }

  async #sendSoon(partitionId: number, batch: Batch): Promise<void> {
    // Queries are collected for one microtask only. A timer would collect more of them, but would never fire in a test engine
    // that runs under fake timers.
    await Promise.resolve();
    this.#unsent.delete(partitionId);
    const queries = [...batch.queries.values()];
    const outcome = await this.#send(partitionId, { polls: queries.map(({ poll }) => poll) });
    if (outcome.kind === 'accepted' && outcome.record.valueType === 'JOB_QUEUE') {
      const withJobs = new Set(outcome.record.value.pollsToSend);
      queries.forEach((query, index) => query.resolve(withJobs.has(index) ? 'jobs' : 'none'));
    } else {
      // If the partition is reachable but the query has failed, as under overload, assume that it has jobs. The activation that
      // follows then gets either jobs, or an error to pass on to the worker.
      const isUnreachable = outcome.kind === 'failed' && UNREACHABLE.includes(outcome.code);
      for (const query of queries) query.resolve(isUnreachable ? 'unreachable' : 'jobs');
    }
  }
}
