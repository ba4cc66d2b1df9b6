/** A read model whose database is in memory and in this thread. It uses the real server's projection and queries. */
import type { AnyRecord, Runtime } from '@grevy/protocol';
import {
  type Change,
  decodeResult,
  keepingStatements,
  openDatabase,
  Projection,
  type ReadModel,
  type ReadModelRequest,
  RequestHandler,
  RequestingReadModel,
} from '@grevy/read-model';

const IN_MEMORY = ':memory:';
const WRITE_PAUSE_MS = 50;

export class MemoryReadModel extends RequestingReadModel implements ReadModel {
  readonly #database = openDatabase(IN_MEMORY);
  readonly #handler = new RequestHandler(IN_MEMORY, () => keepingStatements(this.#database));
  readonly #projections = new Map<number, Projection>();
  readonly #listeners = new Set<(change: Change) => void>();
  /** The callbacks of waiting readers, which are called after a record was applied. */
  readonly #waiting = new Set<() => void>();
  #isWritePlanned = false;

  /**
   * Creates an empty read model in memory.
   * @param onError called when the projection fails
   */
  constructor(
    private readonly runtime: Runtime,
    private readonly onError: (error: unknown) => void,
  ) {
    super();
  }

  apply(record: AnyRecord): void {
    this.#attempt(() => this.#projectionOf(record.partitionId).apply(record));
    // Waiting readers are notified only after the current log batch, because a real server also applies whole batches.
    if (this.#waiting.size > 0) this.runtime.defer(() => [...this.#waiting].forEach((check) => check()));
    if (this.#isWritePlanned) return;
    this.#isWritePlanned = true;
    this.runtime.after(WRITE_PAUSE_MS, () => {
      this.#isWritePlanned = false;
      this.write();
    });
  }

  write(): void {
    for (const projection of this.#projections.values()) {
      if (projection.position === projection.writtenPosition) continue;
      this.#attempt(() => {
        const change = projection.write();
        for (const listener of this.#listeners) listener(change);
      });
    }
  }

  /** Simulates a restart: writes the pending changes and drops the projections, so that only the database's content remains. */
  reopen(): void {
    this.write();
    this.#projections.clear();
  }

  reached(partitionId: number, position: number, timeoutMs: number): Promise<boolean> {
    return new Promise((resolve) => {
      const settle = (isReached: boolean) => {
        timer.cancel();
        this.#waiting.delete(check);
        resolve(isReached);
      };
      const check = () => {
        if (this.#projectionOf(partitionId).position < position) return;
        this.write();
        settle(true);
      };
      const timer = this.runtime.after(timeoutMs, () => settle(false));
      this.#waiting.add(check);
      check();
    });
  }

  onChange(listener: (change: Change) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  async close(): Promise<void> {
    this.#database.close();
  }

  protected async request(request: ReadModelRequest): Promise<unknown> {
    return decodeResult(request, this.#handler.to({ kind: 'long', request }));
  }

  #projectionOf(partitionId: number): Projection {
    const projection = this.#projections.get(partitionId) ?? new Projection(this.#database, partitionId);
    this.#projections.set(partitionId, projection);
    return projection;
  }

  #attempt(work: () => void): void {
    try {
      work();
    } catch (error) {
      this.onError(error);
    }
  }
}
