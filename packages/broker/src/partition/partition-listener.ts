/** The events that a partition reports to its broker. */
import type { JobPush } from '@grevy/engine';
import type { ShedStartsStatus } from '@grevy/management';
import type { CommandRequest, Key } from '@grevy/protocol';
import type { CountEvent } from '../core/counted-events.js';
import type { EngineException, TurnResult } from '../core/turn.js';
import type { Recovered } from './recovery.js';

export interface CommitTiming {
  /** The time from the append to its confirmation. */
  readonly commitMs: number;
  /** The time that the batch's responses and other side effects took. */
  readonly postCommitMs: number;
}

export interface CheckpointTaken {
  readonly durationMs: number;
  /** The duration of the checkpoint's final commit to the disk. */
  readonly persistMs: number;
  readonly sizeBytes: number;
}

export interface PartitionListener {
  recovered(recovered: Recovered): void;
  /**
   * Called if the stored semantics of process definitions ignore a part of their models (ADR 119). Only partition 1 reports this.
   */
  readonly outdatedDefinitionsFound?: (message: string) => void;
  /**
   * Called if the partition had to read the whole checkpoint at startup to rebuild its indexes, because the checkpoint had none
   * that this version can use.
   */
  readonly indexesBuilt?: () => void;
  readonly countEvent?: CountEvent;
  /** Called when a batch is durable, so that exporters may read it. */
  committed(result: TurnResult, timing: CommitTiming): void;
  checkpointTaken(taken: CheckpointTaken): void;
  /** Called when the log has been compacted. */
  logTrimmed(durationMs: number): void;
  jobsAvailable(jobType: string): void;
  pushJob(push: JobPush): void;
  /** Sends a command to another partition. */
  sendCommand(command: CommandRequest): void;
  /** Called when a client gets the response to a change that another partition has not acknowledged in time. */
  distributionTimedOut?(receiverId: number): void;
  /**
   * Called when the partition stops while committed changes are still being distributed. Their clients then get a response
   * without waiting for the other partitions.
   */
  distributionInterrupted?(): void;
  /**
   * Called when the partition has given up waiting to catch up with partition 1. From then on, it accepts commands that start
   * instances, evaluate decisions or publish messages anyway.
   */
  catchUpTimedOut?(): void;
  /**
   * Called whenever the partition refuses a command. `processes` lists the processes for which back-pressure has been refusing
   * new instances for some time. It may be empty.
   */
  startsShed?(processes: readonly ShedStartsStatus[]): void;
  clockChanged?(): void;
  loopStopped?(rootProcessInstanceKey: Key, errorMessage: string): void;
  checkpointFailed(error: unknown): void;
  /** Called when the engine has rejected a command because of an exception. */
  engineFailed(exception: EngineException): void;
  /**
   * Called when the partition has stopped permanently, because its log failed, its state is unreadable, or an invariant is
   * broken.
   */
  failed(error: unknown): void;
}
