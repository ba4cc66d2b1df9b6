// Partitions with followers, for random clients. Time is virtual.
import type { EngineSettings } from '@grevy/engine';
import { LATEST_FEATURE_LEVEL, type CommandRequest } from '@grevy/protocol';
import type { ClientCluster } from '@grevy/test-support/engine/client-cluster';
import type { Roll } from '@grevy/test-support/engine/random-client';
import { ReplicatedPartition } from './replicated-partition.js';

const START_TIME = 1_714_564_800_000;

/** After it everything that is unanswered has been sent again. */
const UNANSWERED_MS = 60_000;

/** Turns of a leader among which the last one is chosen. */
const TURNS_BEFORE_LOSS = 6;

/** Time passes in steps of this length, so that the partitions retransmit as they would in real time. */
const STEP_MS = 500;

const AT_ONCE = () => [0];

export class ReplicatedCluster implements ClientCluster {
  readonly partitions: ReplicatedPartition[] = [];
  /** What the links do with a command: the delay of each copy that arrives. */
  delaysOf: (command: CommandRequest) => readonly number[] = AT_ONCE;
  readonly #sent: { readonly command: CommandRequest; readonly arrivalMs: number }[] = [];
  #passedMs = 0;

  constructor(
    private readonly partitionCount: number,
    private readonly roll: Roll,
    private readonly clusterFeatureLevel = LATEST_FEATURE_LEVEL,
    private readonly maxBatchBytes?: number,
    /** Replicas that start later get them as they are then. */
    public settings: Partial<EngineSettings> = {},
  ) {
    this.openPartitionsUpTo(partitionCount);
  }

  /** They start empty. */
  openPartitionsUpTo(count: number): void {
    const { partitionCount, clusterFeatureLevel, maxBatchBytes, roll } = this;
    while (this.partitions.length < count) {
      this.partitions.push(
        new ReplicatedPartition({
          partitionId: this.partitions.length + 1,
          partitionCount,
          clusterFeatureLevel,
          maxBatchBytes,
          settings: () => this.settings,
          roll,
          now: () => ({ nowMs: START_TIME + this.#passedMs, monotonicMs: this.#passedMs }),
          send: (command) => {
            for (const delayMs of this.delaysOf(command))
              this.#sent.push({ command, arrivalMs: this.#passedMs + delayMs });
          },
        }),
      );
    }
  }

  partition(id: number): ReplicatedPartition {
    const partition = this.partitions[id - 1];
    if (partition === undefined) throw new Error(`There is no partition ${id}`);
    return partition;
  }

  deliver(): void {
    for (const partition of this.partitions) partition.work();
    for (;;) {
      const index = this.#sent.findIndex(({ arrivalMs }) => arrivalMs <= this.#passedMs);
      if (index < 0) return;
      const [{ command }] = this.#sent.splice(index, 1);
      const partition = this.partition(command.partitionId);
      partition.receive(command);
      partition.work();
    }
  }

  advance(milliseconds: number): void {
    this.#passedMs += milliseconds;
    this.deliver();
  }

  /** As `advance`, without a jump. */
  pass(milliseconds: number): void {
    this.deliver();
    for (let passedMs = 0; passedMs < milliseconds; passedMs += STEP_MS) this.advance(STEP_MS);
  }

  /** Returns the function that restores all logs as they are now. A backup has no commands that are on their way. */
  backUp(): () => void {
    const batchCounts = this.partitions.map(({ batchCount }) => batchCount);
    return () => {
      this.#sent.length = 0;
      this.partitions.forEach((partition, index) => partition.loseLogFrom(batchCounts[index]));
    };
  }

  /** What is on its way is still late. */
  heal(): void {
    this.delaysOf = AT_ONCE;
  }

  /** Its leader is lost in the middle of what comes next. */
  restart(id: number): void {
    this.partition(id).loseLeaderAfter(1 + this.roll(TURNS_BEFORE_LOSS));
  }

  repeatUnanswered(): void {
    this.advance(UNANSWERED_MS);
  }

  /** It is done whenever time passes. */
  repeatDistributions(): void {
    return;
  }
}
