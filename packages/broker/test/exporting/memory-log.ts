/** A log in memory with its writer, and the way in which exporters read it. */
import { VolatileLog, type AppendRequest } from '@grevy/log';
import { followedRecords } from '../../src/exporting/followed-records.js';
import { MemoryPositionStore } from '../../src/exporting/position-store.js';

export class MemoryLog {
  readonly #log = new VolatileLog({ partitionId: 1 });
  readonly #leadership = this.#log.lead(this.#log.end);
  readonly exported = {
    kind: 'shared',
    openSource: followedRecords(this.#log),
    positions: new MemoryPositionStore(),
    isInMemory: true,
  } as const;

  get lastPosition(): number {
    return this.#log.end.position;
  }

  async append(request: AppendRequest): Promise<void> {
    const leadership = await this.#leadership;
    if (leadership.kind !== 'leading') throw new Error('Expected to lead a new log.');
    await leadership.writer.append(request);
  }

  compactBefore(position: number) {
    return this.#log.compactBefore(position);
  }
}
