/**
 * Delays the append of a small batch while its new jobs are offered to gateways with waiting long polls. The activations of those
 * jobs can then be written in the same batch (ADR 28).
 *
 * Invariants:
 *  1. An offer locks no job; only the gateway's ordinary activation does. Jobs that nobody activates are announced after the
 *     commit.
 *  2. A batch waits for at most `JOB_OFFERS.maxWaitMs` in all.
 */
import { nextJobFor } from '@grevy/engine';
import { VALUE_TYPES, type Key, type Runtime, type Timer } from '@grevy/protocol';
import type { PartitionCore } from '../core/partition-core.js';
import type { TurnResult } from '../core/turn.js';
import type { PollSubscription, PollSubscriptions } from '../poll-subscriptions.js';
import { JOB_OFFERS } from '../limits.js';

interface OpenBatch {
  turns: TurnResult;
  /**
   * For each waiting long poll, the last job that was offered to it in this batch. A poll that did not activate the offered job
   * gets no further offer in this batch.
   */
  readonly offered: Map<PollSubscription, Key | 'declined'>;
  readonly unanswered: Set<PollSubscription>;
  readonly timer: Timer;
  isOverdue: boolean;
}

export class JobOffers {
  #open: OpenBatch | undefined;

  /**
   * Creates the job offers of a partition. A batch of records stays open until the gateways have answered its offers.
   * @param onAnswered must continue processing the open batch, and then call `keepOpen` or `close`
   */
  constructor(
    private readonly core: PartitionCore,
    private readonly subscriptions: PollSubscriptions | undefined,
    private readonly runtime: Runtime,
    private readonly onAnswered: (turns: TurnResult) => void,
  ) {}

  /** The processed batch that is not appended yet, because it waits for the answers to its job offers. */
  get openBatch(): TurnResult | undefined {
    return this.#open?.turns;
  }

  /** Offers the jobs of the newest batch, and returns whether that batch has to wait for the answers. */
  keepOpen(turns: TurnResult): boolean {
    const { core, subscriptions, runtime } = this;
    const isSmall = turns.processed.length < JOB_OFFERS.maxCommands && core.canExtendBatch;
    if (subscriptions === undefined || !isSmall || this.#open?.isOverdue === true) return false;
    if (this.#open !== undefined) this.#open.turns = turns;
    const groups = new Set<string>();
    for (const task of turns.postCommitTasks) {
      if (task.kind !== 'jobs-available' || task.tenantId === undefined) continue;
      const group = `${task.tenantId} ${task.jobType}`;
      if (groups.has(group)) continue;
      groups.add(group);
      for (const subscription of subscriptions.inTurn(task.jobType, task.tenantId, runtime.monotonicMs())) {
        const key = nextJobFor(core.engine.state, subscription, JOB_OFFERS.maxExaminedJobs);
        const earlier = this.#open?.offered.get(subscription);
        if (key === undefined || earlier === key || earlier === 'declined') continue;
        void this.#offer((this.#open ??= this.#begin(turns)), subscription, key);
        break;
      }
    }
    return (this.#open?.unanswered.size ?? 0) > 0;
  }

  /** Ends the wait, because the batch is appended or discarded. */
  close(): void {
    this.#open?.timer.cancel();
    this.#open = undefined;
  }

  #begin(turns: TurnResult): OpenBatch {
    const timer = this.runtime.after(JOB_OFFERS.maxWaitMs, () => {
      open.isOverdue = true;
      for (const subscription of open.unanswered) this.subscriptions?.overdue(subscription);
      if (open.unanswered.size > 0) this.#resume(open);
    });
    const open: OpenBatch = { turns, offered: new Map(), unanswered: new Set(), timer, isOverdue: false };
    return open;
  }

  async #offer(open: OpenBatch, subscription: PollSubscription, key: Key): Promise<void> {
    open.offered.set(subscription, key);
    open.unanswered.add(subscription);
    this.subscriptions?.offered(subscription);
    // The job is not durable yet, so the gateway learns only its key, which names the partition.
    const isAccepted = await subscription.push({ key, job: NO_JOB }).catch(() => false);
    this.subscriptions?.answered(subscription, isAccepted && !open.isOverdue, this.runtime.monotonicMs());
    if (!isAccepted) open.offered.set(subscription, 'declined');
    open.unanswered.delete(subscription);
    if (open.unanswered.size === 0 && !open.isOverdue) this.#resume(open);
  }

  /**
   * Continues the batch in a deferred task. A gateway on the same thread may answer an offer before its activation command has
   * reached the partition, and the deferral lets that command arrive first.
   */
  #resume(open: OpenBatch): void {
    this.runtime.defer(() => {
      if (this.#open === open) this.onAnswered(open.turns);
    });
  }
}

const NO_JOB = VALUE_TYPES.JOB.value.create({});
