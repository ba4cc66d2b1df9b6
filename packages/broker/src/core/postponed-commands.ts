/** The postponed commands of all chains, in log order. They are processed in another order, and the oldest one bounds a checkpoint (ADR 266). */
import type { AnyRecord } from '@grevy/protocol';
import { Fifo } from './command-queue.js';

export class PostponedCommands {
  readonly #byPosition = new Map<number, AnyRecord>();
  /** The positions in log order. Removed positions may remain in this queue, but its first position is never a removed one. */
  readonly #positions = new Fifo<number>();

  get size(): number {
    return this.#byPosition.size;
  }

  /** The position of the oldest postponed command; infinite if there is none. */
  get oldestPosition(): number {
    return this.#positions.first ?? Infinity;
  }

  add(command: AnyRecord): void {
    this.#byPosition.set(command.position, command);
    this.#positions.push(command.position);
  }

  remove(position: number): void {
    if (!this.#byPosition.delete(position)) return;
    while (this.#positions.length > 0 && !this.#byPosition.has(this.oldestPosition)) this.#positions.shift();
  }

  removeBefore(position: number): void {
    while (this.oldestPosition < position) this.remove(this.oldestPosition);
  }

  [Symbol.iterator](): Iterator<AnyRecord> {
    return this.#byPosition.values();
  }
}
