/** The log in memory with its writer, as a `LogStore`. */
import { LogError } from './log-error.js';
import type { LogStore } from './log-store.js';
import { refuseFenced } from './local-log.js';
import type { AppendRequest, LogBatch, LogWriter } from './partition-log.js';
import { VolatileLog } from './volatile-log.js';

export class MemoryLog implements LogStore {
  readonly epoch = 1;
  readonly #log: VolatileLog;
  readonly #writer: Promise<LogWriter>;

  constructor(partitionId: number, maxBytes?: number) {
    this.#log = new VolatileLog({ partitionId, ...(maxBytes === undefined ? {} : { maxBytes }) });
    this.#writer = this.#log.lead(this.#log.end).then((leadership) => {
      if (leadership.kind === 'leading') return leadership.writer;
      throw new LogError('FENCED', 'The log has another writer.');
    });
  }

  get partitionId(): number {
    return this.#log.partitionId;
  }

  get firstPosition(): number {
    return this.#log.firstPosition;
  }

  get lastPosition(): number {
    return this.#log.end.position;
  }

  async append(request: AppendRequest): Promise<void> {
    const writer = await this.#writer;
    refuseFenced(await writer.append(request));
  }

  async *read(fromPosition: number): AsyncGenerator<LogBatch> {
    const { position } = this.#log.end;
    const from = await this.#log.find(fromPosition);
    if (position < fromPosition) return;
    for await (const batch of this.#log.follow(from, new AbortController().signal)) {
      if (batch.payload.length > 0 || batch.lastPosition >= batch.firstPosition) yield batch;
      if (batch.lastPosition >= position) return;
    }
  }

  trimBefore(position: number): Promise<void> {
    return this.#log.compactBefore(position);
  }

  async close(): Promise<void> {
    await this.#writer;
    await this.#log.close();
  }
}
