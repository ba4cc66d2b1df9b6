/**
 * Makes the jobs available again that a leader has activated for this gateway, but that have not arrived here because the leader
 * or its channel was lost (ADR 120). The log knows which jobs were meant for the gateway, and the gateway knows which it has got.
 * Invariant: a job that a worker of this gateway has got is never yielded, and a job that is yielded goes to no worker from here.
 */
import {
  type Bus,
  type CommandRequest,
  type Key,
  NO_KEY,
  partitionOfKey,
  PUSHES_NUMBER,
  type PushedJob,
  type Runtime,
  VALUE_TYPES,
} from '@grevy/protocol';
import { sendUntilWritten } from '@grevy/runtime';
import { LOST_JOBS_MS, REMEMBERED_PUSHES } from '../limits.js';

export interface LostJobsOptions {
  readonly gatewayId: number;
  readonly runtime: Runtime;
  readonly bus: Pick<Bus, 'send'>;
}

/** A pushed job has either arrived, or this gateway has yielded it as lost and will not take it any more. */
type Fate = 'arrived' | 'lost';

/** The jobs that one partition has pushed lately, in two generations. */
class RecentPushes {
  #current = new Map<Key, Fate>();
  #previous = new Map<Key, Fate>();
  #forgottenKey = 0;

  fateOf(key: Key): Fate | undefined {
    return this.#current.get(key) ?? this.#previous.get(key);
  }

  /** Whether the job has certainly not arrived. Nothing is certain about a job that is older than those remembered. */
  isMissing(key: Key): boolean {
    return key > this.#forgottenKey && this.fateOf(key) !== 'arrived';
  }

  set(key: Key, fate: Fate): void {
    if (this.#current.set(key, fate).size < REMEMBERED_PUSHES) return;
    for (const old of this.#previous.keys()) this.#forgottenKey = Math.max(this.#forgottenKey, old);
    [this.#previous, this.#current] = [this.#current, new Map<Key, Fate>()];
  }
}

export class LostJobs {
  readonly #pushes = new Map<number, RecentPushes>();
  readonly #closed = new AbortController();

  constructor(private readonly options: LostJobsOptions) {}

  /**
   * Passes a pushed job on to the workers of a stream. If none takes it, the gateway yields it itself, because a refusal could be
   * lost with the leader. Resolves to false only if that fails too.
   */
  async pushed(pushed: PushedJob, push: (job: PushedJob) => Promise<boolean>): Promise<boolean> {
    const recent = this.#pushesOf(partitionOfKey(pushed.key));
    if (recent.fateOf(pushed.key) === 'lost') return true;
    recent.set(pushed.key, 'arrived');
    return (await push(pushed).catch(() => false)) || this.#yield(pushed);
  }

  /** Yields the jobs that a partition has pushed after a position, and that have not arrived. */
  async pushesLost(partitionId: number, inquiresAfter: number): Promise<void> {
    const tag = { gatewayId: this.options.gatewayId, number: PUSHES_NUMBER };
    const value = VALUE_TYPES.JOB_BATCH.value.create({ type: '' });
    const inquiry = { valueType: 'JOB_BATCH', intent: 'ACTIVATE', key: NO_KEY, value } as const;
    const recent = this.#pushesOf(partitionId);
    for (const job of await this.#jobsOf({
      ...inquiry,
      partitionId,
      authorizedTenants: [],
      tag,
      inquiresAfter,
    })) {
      if (!recent.isMissing(job.key)) continue;
      recent.set(job.key, 'lost');
      void this.#yield(job);
    }
  }

  /** Yields the jobs of an activation whose response was lost. */
  async activationLost(inquiry: CommandRequest): Promise<void> {
    for (const job of await this.#jobsOf(inquiry)) void this.#yield(job);
  }

  close(): void {
    this.#closed.abort();
  }

  async #jobsOf(inquiry: CommandRequest): Promise<readonly PushedJob[]> {
    const outcome = await this.options.bus.send(inquiry, LOST_JOBS_MS);
    if (outcome.kind !== 'accepted' || outcome.record.valueType !== 'JOB_BATCH') return [];
    const { jobKeys, jobs } = outcome.record.value;
    return jobKeys.flatMap((key, index) => (jobs[index] === undefined ? [] : { key, job: jobs[index] }));
  }

  /** The deadline names the activation, so a yield that comes late or twice takes the job from no other worker. */
  async #yield({ key, job: { type, deadline, leaseToken, tenantId } }: PushedJob): Promise<boolean> {
    const { bus, runtime } = this.options;
    const value = VALUE_TYPES.JOB.value.create({ type, deadline, leaseToken, tenantId });
    const command = { valueType: 'JOB', intent: 'YIELD', key, value, authorizedTenants: [tenantId] } as const;
    const request = { ...command, partitionId: partitionOfKey(key) };
    const { kind } = await sendUntilWritten(bus, request, LOST_JOBS_MS, runtime, this.#closed.signal);
    return kind !== 'failed';
  }

  #pushesOf(partitionId: number): RecentPushes {
    return this.#pushes.getOrInsertComputed(partitionId, () => new RecentPushes());
  }
}
