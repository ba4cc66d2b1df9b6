/**
 * Tracks positions in the partitions' logs, so that a read sees the effects of earlier commands. The response to a command has
 * the header `Grevy-Position`, and a read that sends it back waits for the read model.
 */
import type { ReadModel } from '@grevy/read-model';
import { badRequest, Problem } from './problem.js';

export const POSITION_HEADER = 'grevy-position';

const ENTRY = /^(\d{1,4}):(\d{1,16})$/;

export class Positions {
  readonly #byPartition = new Map<number, number>();

  /**
   * Parses the header `Grevy-Position`.
   * @throws Problem unless it is a list like `1:4711, 2:17`
   */
  static ofHeader(header: string | readonly string[] | undefined): Positions {
    const positions = new Positions();
    if (header === undefined) return positions;
    for (const entry of String(header).split(',')) {
      const [, partitionId, position] = ENTRY.exec(entry.trim()) ?? [];
      if (partitionId === undefined || position === undefined) {
        throw badRequest(
          `Expected the header Grevy-Position to be like '1:4711, 2:17', but was '${String(header)}'`,
        );
      }
      positions.reach(Number(partitionId), Number(position));
    }
    return positions;
  }

  get isEmpty(): boolean {
    return this.#byPartition.size === 0;
  }

  reach(partitionId: number, position: number): void {
    this.#byPartition.set(partitionId, Math.max(position, this.#byPartition.get(partitionId) ?? 0));
  }

  include(others: Positions): void {
    for (const [partitionId, position] of others.#byPartition) this.reach(partitionId, position);
  }

  toHeader(): string {
    let header = '';
    for (const [partitionId, position] of this.#byPartition)
      header += `${header === '' ? '' : ', '}${partitionId}:${position}`;
    return header;
  }

  /** Resolves to whether the read model has reached all these positions within the timeout. */
  async shownBy(readModel: ReadModel, timeoutMs: number): Promise<boolean> {
    const shown = await Promise.all(
      [...this.#byPartition].map(([partitionId, position]) =>
        readModel.reached(partitionId, position, timeoutMs),
      ),
    );
    return shown.every(Boolean);
  }
}

export function notShownInTime(positions: Positions): Problem {
  const detail = `The read model has not reached the position ${positions.toHeader()} in time. Please try again later.`;
  return new Problem(504, 'DEADLINE_EXCEEDED', detail);
}
