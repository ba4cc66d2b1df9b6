/** Adapts the engine's state of a partition to the follower and leader roles of a replica. */
import {
  PartitionFollower,
  type Partition,
  type PartitionListener,
  type PartitionOptions,
} from '@grevy/broker';
import {
  LogError,
  type FollowedBatch,
  type LeadershipTransfer,
  type LogCursor,
  type LogWriter,
} from '@grevy/log';
import type { Runtime } from '@grevy/protocol';
import { STEP_DOWN_TIMEOUT_MS } from '../limits.js';
import type { FollowingState, LeadingState } from './role-states.js';

export interface EngineStateOptions extends Omit<PartitionOptions, 'listener'> {
  /** Creates the listener for the partition while it leads. The listener's `failed` method must call `ended`. */
  readonly listener: (ended: (error: unknown) => void) => PartitionListener;
  /** Called with the partition while this broker leads it, and with undefined when it no longer does. */
  readonly onPartition: (partition: Partition | undefined) => void;
}

/**
 * Loads the state from the newest checkpoint.
 * @throws {LogError} CORRUPT if the log does not reach back to that checkpoint
 */
export async function loadEngineState(options: EngineStateOptions): Promise<EngineState> {
  let end: (error: unknown) => void = () => undefined;
  const fenced = new Promise<void>((resolve, reject) => {
    end = (error) => {
      options.onPartition(undefined);
      if (error instanceof LogError && error.code === 'FENCED') resolve();
      else reject(error);
    };
  });
  // This prevents an unhandled rejection if the partition fails before the promise is awaited.
  fenced.catch(() => undefined);
  const listener = options.listener((error) => end(error));
  const follower = await PartitionFollower.load({ ...options, listener });
  return new EngineState(follower, options.onPartition, fenced, options.runtime);
}

export class EngineState implements FollowingState {
  constructor(
    readonly follower: PartitionFollower,
    private readonly onPartition: EngineStateOptions['onPartition'],
    private readonly fenced: Promise<void>,
    private readonly runtime: Runtime,
  ) {}

  get cursor(): LogCursor {
    return this.follower.cursor;
  }

  apply(batch: FollowedBatch): void {
    this.follower.apply(batch);
  }

  backPressure(): Promise<void> | undefined {
    return this.follower.backPressure;
  }

  close(): Promise<void> {
    return this.follower.close();
  }

  abandon(): Promise<void> {
    return this.follower.abandon();
  }

  lead(writer: LogWriter): LeadingState {
    const partition = this.follower.lead(writer);
    this.onPartition(partition);
    const stepDown = async (): Promise<LeadershipTransfer | undefined> => {
      this.onPartition(undefined);
      // Draining waits until the log has confirmed all appends, which never happens if the log has lost its majority. So the
      // writer is closed after a timeout. The next leader continues with whatever the log has stored.
      const timer = this.runtime.after(STEP_DOWN_TIMEOUT_MS, () => void writer.close());
      await partition.drain();
      timer.cancel();
      await writer.close();
      return writer.leadershipTransfer;
    };
    return {
      fenced: this.fenced,
      stepDown,
      close: async () => {
        await stepDown();
        await partition.close();
      },
    };
  }
}
