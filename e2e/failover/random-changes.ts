// Changes a cluster over and over while faults hit it: a broker joins, partitions and replicas are added, and a broker leaves.
import { setTimeout as delay } from 'node:timers/promises';
import { expect } from 'vitest';
import type { ClusterResponse } from '../../packages/scaling/src/api/responses.js';
import type { ClusterOperator } from '@grevy/test-support/cluster/cluster-operator';

/** With fewer replicas, a fault stops a partition or loses it. */
const REPLICATION_FACTOR = 3;
const MAX_PARTITIONS = 6;
const CANCELLED_SHARE = 0.25;
const LATEST_CANCEL_MS = 10_000;

interface Situation {
  readonly cluster: ClusterResponse;
  /** All brokers that run, one more than the replication factor. */
  readonly nodeIds: readonly number[];
  readonly random: () => number;
}

/** The requests, in the order in which they may follow each other. */
const CHANGES = {
  'add a broker': ({ nodeIds }: Situation) => ({
    brokers: { count: nodeIds.length },
    partitions: { replicationFactor: REPLICATION_FACTOR },
  }),
  'add a partition': ({ cluster }: Situation) => ({
    partitions: { count: Math.min(MAX_PARTITIONS, cluster.routing.requestHandling.partitionCount + 1) },
  }),
  'raise the replication factor': () => ({ partitions: { replicationFactor: REPLICATION_FACTOR + 1 } }),
  'lower the replication factor': () => ({ partitions: { replicationFactor: REPLICATION_FACTOR } }),
  'remove a broker': ({ nodeIds, random }: Situation) => ({
    brokers: { remove: [nodeIds[Math.floor(random() * nodeIds.length)]] },
  }),
};

export type ChangeName = keyof typeof CHANGES;

export interface RandomChangesOptions extends Omit<Situation, 'cluster'> {
  readonly operator: ClusterOperator;
  readonly onEnd: (change: ChangeName, outcome: string, cluster: ClusterResponse) => void;
}

export class RandomChanges {
  #isEnding = false;
  #running: Promise<void> = Promise.resolve();

  constructor(private readonly options: RandomChangesOptions) {}

  /** Makes one change in the background. */
  startOne(change: ChangeName): void {
    this.#watch(this.#make(change, false));
  }

  /** Makes all changes in turn until `end`. Some are cancelled at a random moment, and then requested again. */
  startAll(): void {
    this.#watch(this.#repeat());
  }

  /** Resolves when the change in progress has ended, and rejects if any has failed. */
  end(): Promise<void> {
    this.#isEnding = true;
    return this.#running;
  }

  #watch(running: Promise<void>): void {
    this.#running = running;
    // `end` reports it.
    running.catch(() => undefined);
  }

  async #repeat(): Promise<void> {
    for (;;) {
      for (const change of Object.keys(CHANGES) as ChangeName[]) {
        if (this.#isEnding) return;
        await this.#make(change, this.options.random() < CANCELLED_SHARE);
      }
    }
  }

  async #make(change: ChangeName, isCancelled: boolean): Promise<void> {
    const { operator, random, onEnd } = this.options;
    const request = CHANGES[change]({ ...this.options, cluster: await operator.status() });
    if (isCancelled) {
      const changeId = await operator.start(request);
      await delay(random() * LATEST_CANCEL_MS);
      await operator.cancel(changeId);
      const outcome = await operator.outcomeOf(changeId);
      onEnd(change, outcome, await operator.status());
      if (outcome === 'COMPLETED') return;
      expect(outcome).toBe('CANCELLED');
    }
    await operator.change(request);
    onEnd(change, 'COMPLETED', await operator.status());
  }
}
