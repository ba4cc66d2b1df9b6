/**
 * Commands that cannot be sent yet. Instead of polling, they wait for a notification of a leader, or of
 * capacity at a busy partition.
 *
 * Invariant: at most `MAX_WAITING_COMMANDS` wait for one thing; their bytes are bounded with those of all requests.
 */
import type { Bus, Runtime, ValueType } from '@grevy/protocol';
import { tooManyWaitingCommands } from '../errors.js';
import { MAX_WAITING_COMMANDS } from '../limits.js';
import { BackpressureQueue } from './backpressure-queue.js';

type Wake = () => void;

/** For commands that any partition may take. */
export const ANY_PARTITION = 0;

export class WaitingCommands {
  readonly #forLeaders = new Set<Wake>();
  readonly #forCapacity = new Map<number, BackpressureQueue>();
  readonly #creations = new Map<number, BackpressureQueue>();
  readonly #unsubscribe: () => void;

  /** @param maxBackpressureWaitMs what the gateway's settings allow a command to take */
  constructor(
    bus: Bus,
    private readonly maxBackpressureWaitMs: number,
    private readonly runtime: Runtime,
  ) {
    this.#unsubscribe = bus.onTopologyChange(() => {
      for (const wake of [...this.#forLeaders]) wake();
    });
  }

  /** Resolves when the topology has changed, or after the time. @throws GrpcError when too many wait already */
  async leaderNews(maxMs: number): Promise<void> {
    if (this.#forLeaders.size >= MAX_WAITING_COMMANDS) throw tooManyWaitingCommands();
    await new Promise<void>((resolve) => {
      const wake = (): void => {
        timer.cancel();
        this.#forLeaders.delete(wake);
        resolve();
      };
      const timer = this.runtime.after(maxMs, wake);
      this.#forLeaders.add(wake);
    });
  }

  /** The commands that wait for capacity at a partition, other than creations. */
  commandsFor(partitionId: number): BackpressureQueue {
    return this.#queueIn(this.#forCapacity, partitionId);
  }

  /** Creations have queues of their own, so that no other command waits behind them. */
  creationsFor(partitionId: number): BackpressureQueue {
    return this.#queueIn(this.#creations, partitionId);
  }

  /** A partition has answered a command, and so may take another one. */
  answered(partitionId: number, valueType: ValueType): void {
    this.#forCapacity.get(partitionId)?.answered();
    if (valueType !== 'PROCESS_INSTANCE_CREATION') return;
    this.#creations.get(partitionId)?.answered();
    this.#creations.get(ANY_PARTITION)?.answered();
  }

  close(): void {
    this.#unsubscribe();
    for (const wake of [...this.#forLeaders]) wake();
    for (const queue of [...this.#forCapacity.values(), ...this.#creations.values()]) queue.close();
  }

  #queueIn(queues: Map<number, BackpressureQueue>, partitionId: number): BackpressureQueue {
    let queue = queues.get(partitionId);
    if (queue === undefined) {
      queue = new BackpressureQueue(this.runtime, this.maxBackpressureWaitMs);
      queues.set(partitionId, queue);
    }
    return queue;
  }
}
