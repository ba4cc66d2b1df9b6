/**
 * The network between partitions, which carries message subscriptions, correlations and deployments. Commands arrive immediately,
 * unless a test holds the network.
 */
import type { SentCommand } from './memory-partition.js';

export class PartitionNetwork {
  /** The commands in flight, in the order in which they were sent. While the network is held, a test may drop or reorder them. */
  readonly underway: SentCommand[] = [];
  #isHeld = false;

  /** @param arrive delivers the commands to their partitions, and resolves when those are idle again */
  constructor(private readonly arrive: (commands: readonly SentCommand[]) => Promise<void>) {}

  get isHeld(): boolean {
    return this.#isHeld;
  }

  /** Holds back all commands until `deliver` or `release` is called. */
  hold(): void {
    this.#isHeld = true;
  }

  /** Delivers the commands in flight. Commands that they cause are held again. */
  deliver(): Promise<void> {
    return this.arrive(this.underway.splice(0));
  }

  /** Delivers the held commands, and stops holding the network. */
  release(): Promise<void> {
    this.#isHeld = false;
    return this.arrive([]);
  }
}
