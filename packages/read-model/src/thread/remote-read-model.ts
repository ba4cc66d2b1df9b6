/**
 * The read model as the rest of the process uses it. It sends queries to the query thread, and receives the notifications of the
 * writing threads.
 */
import type { BroadcastChannel } from 'node:worker_threads';
import type { Access, Runtime } from '@grevy/protocol';
import {
  awaitedChannel,
  writtenChannel,
  type Announced,
  type Awaited,
  type Written,
} from '../exporter/written.js';
import type { NewIncidents } from '../entities/incidents/new-incidents.js';
import { MAX_ANNOUNCED_WAIT_MS } from '../limits.js';
import type { EntityKind, Page, Query } from '../query.js';
import { ANY_CHANGE, type Change, type Progress } from '../progress.js';
import { type ReadModel } from '../read-model.js';
import type { Request } from '../requests/request.js';
import { RequestingReadModel } from '../requests/requesting-read-model.js';
import { withoutExpiredGaps } from '../retention/expired-gaps.js';
import type { Retention } from '../retention/remove-expired.js';
import { isDamage, markDamaged } from '../storage/damage.js';
import { ReadModelUnavailableError } from '../storage/open-database.js';
import { PeriodicResults } from './periodic-results.js';
import type { FileQueries } from './query-threads.js';
import { ReadingHealth } from './reading-health.js';
import { decodeResult } from './decode-result.js';
import { Totals } from './totals.js';

export class RemoteReadModel extends RequestingReadModel implements ReadModel {
  readonly #totals: Totals;
  readonly #periodicResults = new PeriodicResults();
  readonly #channel: BroadcastChannel;
  readonly #awaitedChannel: BroadcastChannel;
  readonly #listeners = new Set<(change: Change) => void>();
  #onIncidents: (incidents: NewIncidents) => void = () => undefined;
  readonly #progress = new Map<number, Progress>();
  /** By partition, the position up to which changes are announced, but not written yet. */
  readonly #announced = new Map<number, number>();
  /**
   * The partitions for which a query has given up waiting for recent changes to reach the database. That query has returned
   * outdated data, so the change listeners must be notified again once the changes are written.
   */
  readonly #missed = new Set<number>();
  /** The callers that wait for a position. */
  readonly #awaited = new Set<() => void>();
  readonly #reading: ReadingHealth;
  #writeFailure: () => string | undefined = () => undefined;
  #isClosed = false;

  constructor(
    private readonly file: string,
    private readonly queries: FileQueries,
    private readonly runtime: Runtime,
    private readonly retention: () => Retention,
  ) {
    super();
    this.#reading = new ReadingHealth(runtime);
    this.#totals = new Totals(queries, runtime);
    this.#channel = writtenChannel(file);
    this.#awaitedChannel = awaitedChannel(file);
    // An empty job activation advances the position but changes no rows, so it does not clear the cache.
    this.onChange((change) => {
      if (!touchesNothing(change)) this.#periodicResults.clear();
    });
    this.#channel.onmessage = (event) => {
      const message = (event as { readonly data: Announced | Written }).data;
      if (message.kind === 'announced') this.#hearAnnounced(message);
      else this.#hearWritten(message);
    };
  }

  /** The reason why the read model cannot be written or read at present. Undefined while it works. */
  get failure(): string | undefined {
    return this.#writeFailure() ?? this.#reading.failure;
  }

  /**
   * Sets the function that reports why the read model cannot be written. While it gives a reason, queries are rejected, because
   * their results would silently lack recent records.
   */
  watchWriting(writeFailure: () => string | undefined): void {
    this.#writeFailure = writeFailure;
  }

  async reached(partitionId: number, position: number, timeoutMs: number): Promise<boolean> {
    if (this.progressOf(partitionId).position >= position) return true;
    this.#awaitedChannel.postMessage({ partitionId, position } satisfies Awaited);
    // Read the progress from the file, because it may have been written before this object began to listen.
    for (const progress of (await this.#read({ kind: 'progress' })) as readonly Progress[])
      this.reach(progress);
    return this.#untilWritten(partitionId, position, timeoutMs);
  }

  override async progress(): Promise<readonly Progress[]> {
    const all = await super.progress();
    return all.map((progress) => withoutExpiredGaps(progress, this.retention(), this.runtime.now()));
  }

  /** The newest known progress of a partition. */
  progressOf(partitionId: number): Progress {
    const progress = this.#progress.get(partitionId);
    return progress === undefined
      ? { partitionId, position: 0, recordTimeMs: 0, completeSinceMs: undefined, gaps: [] }
      : withoutExpiredGaps(progress, this.retention(), this.runtime.now());
  }

  /** Records the progress of a partition, unless a later position is already known. */
  reach(progress: Progress): void {
    const { partitionId, position } = progress;
    if (position >= this.progressOf(partitionId).position) this.#progress.set(partitionId, progress);
  }

  onChange(listener: (change: Change) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Sets the one listener that is called when incidents were created. */
  onIncidents(listener: (incidents: NewIncidents) => void): void {
    this.#onIncidents = listener;
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    this.#reading.close();
    this.#channel.close();
    this.#awaitedChannel.close();
    await this.queries.close();
  }

  protected override async searchUnmasked(
    entity: EntityKind,
    query: Query,
    access: Access,
    signal?: AbortSignal,
  ): Promise<Page> {
    const page = await super.searchUnmasked(entity, query, access, signal);
    const wantsExactTotal =
      query.maxTotal === undefined && query.isTotalOptional !== true && page.unsearchedMs === undefined;
    return wantsExactTotal ? this.#totals.complete(entity, query.filter, access, page) : page;
  }

  protected request(request: Request, signal?: AbortSignal): Promise<unknown> {
    if (request.kind !== 'ask' || !('isPeriodic' in request.query)) return this.#readLatest(request, signal);
    if (this.#isClosed || this.failure !== undefined) this.#periodicResults.clear();
    // Several callers share the result of a periodic query, so no caller's abort signal is passed to that query.
    return this.#periodicResults.resultOf(request, () => this.#readLatest(request));
  }

  async #readLatest(request: Request, signal?: AbortSignal): Promise<unknown> {
    if (this.#announced.size > 0 && this.#writeFailure() === undefined) await this.#writeAnnounced();
    return this.#read(request, signal);
  }

  async #writeAnnounced(): Promise<void> {
    const writes = [...this.#announced].map(async ([partitionId, position]) => {
      this.#awaitedChannel.postMessage({ partitionId, position } satisfies Awaited);
      if (await this.#untilWritten(partitionId, position, MAX_ANNOUNCED_WAIT_MS)) return;
      // The changes were not written to the database in time, so the writer seems to be stuck. Later queries do not wait for
      // these changes again.
      this.#announced.delete(partitionId);
      this.#missed.add(partitionId);
    });
    await Promise.all(writes);
  }

  #untilWritten(partitionId: number, position: number, timeoutMs: number): Promise<boolean> {
    return new Promise((resolve) => {
      const settle = (isWritten: boolean) => {
        timer.cancel();
        this.#awaited.delete(check);
        resolve(isWritten);
      };
      const check = () => {
        if (this.progressOf(partitionId).position >= position) settle(true);
      };
      const timer = this.runtime.after(timeoutMs, () => settle(false));
      this.#awaited.add(check);
      check();
    });
  }

  async #read(request: Request, signal?: AbortSignal): Promise<unknown> {
    if (this.#isClosed) throw new ReadModelUnavailableError('The read model is closed.');
    const isQuery = request.kind !== 'progress';
    const writeFailure = isQuery ? this.#writeFailure() : undefined;
    if (writeFailure !== undefined) throw new ReadModelUnavailableError(writeFailure);
    try {
      return await this.#execute(request, signal);
    } catch (error) {
      if (!(error instanceof ReadModelUnavailableError)) throw error;
      // To detect when the read model works again, the failed query is repeated. If that query has crashed its thread, a harmless
      // request for the progress is used instead.
      const probe: Request = isQuery && this.queries.isRunning() ? request : { kind: 'progress' };
      this.#reading.failed(error, () => this.#execute(probe));
      // Once the file is marked as damaged, a replica fetches another copy, and a single broker replaces it at its next start.
      if (isDamage(error)) markDamaged(this.file);
      throw error;
    }
  }

  async #execute(request: Request, signal?: AbortSignal): Promise<unknown> {
    return decodeResult(request, await this.queries.ask(request, signal));
  }

  #hearAnnounced({ partitionId, position, change }: Announced): void {
    this.#announced.set(partitionId, position);
    for (const listener of this.#listeners) listener(change);
  }

  #hearWritten({ progress, change, incidents }: Written): void {
    const { partitionId, position } = progress;
    const isKnown = this.#announced.get(partitionId) === position && touchesNothing(change);
    const notification = this.#missed.delete(partitionId) ? ANY_CHANGE : isKnown ? undefined : change;
    this.#announced.delete(partitionId);
    this.reach(progress);
    for (const check of [...this.#awaited]) check();
    if (notification !== undefined) for (const listener of this.#listeners) listener(notification);
    if (incidents.count > 0) this.#onIncidents(incidents);
  }
}

function touchesNothing({ processInstanceKeys, processDefinitionKeys, isIncomplete }: Change): boolean {
  return processInstanceKeys.length === 0 && processDefinitionKeys.length === 0 && !isIncomplete;
}
