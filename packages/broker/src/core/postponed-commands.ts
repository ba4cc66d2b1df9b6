/**
 * Keeps the commands that are postponed because they belong to a long chain of follow-up commands (ADR 266). Later commands
 * overtake them. The position of the oldest postponed command is tracked, because a checkpoint must not mark that command as
 * processed.
 */
import type { AnyRecord } from '@grevy/protocol';
import { Fifo } from './command-queue.js';

export class PostponedCommands {
  readonly #byPosition = new Map<number, AnyRecord>();
  /**
   * The log positions of the postponed commands, in order. The position of a removed command may remain in this queue, but never
   * at its head.
   */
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
