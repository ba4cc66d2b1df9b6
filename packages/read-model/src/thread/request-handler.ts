/** Answers requests from the file. Each request reads one consistent state. */
import { messageOf } from '@grevy/protocol/message-of';
import { ENTITIES } from '../entities/entities.js';
import type { Progress } from '../progress.js';
import { runQuery } from '../queries/run-query.js';
import { QueryError } from '../query.js';
import type { Request } from '../requests/request.js';
import { searchNeededRows } from '../search/needed-rows.js';
import { find, search } from '../search/search.js';
import { countAll } from '../search/total.js';
import { PinnedFile } from '../image/pinned-file.js';
import { keepOnlyPartition } from '../restoring/partition-copy.js';
import { ScrubPass } from '../scrub/scrub-pass.js';
import { copyInto } from '../storage/copy.js';
import { FileErasure } from '../storage/erasure.js';
import { readGaps } from '../storage/history-gaps.js';
import { quickly } from '../storage/long-search.js';
import { openForReading, withDatabase } from '../storage/open-database.js';
import type { PartitionRow } from '../storage/shared-rows.js';
import type { Database } from '../storage/sqlite.js';
import { exceedsStatementLimit, isStorageFailure, statementTooLarge } from '../storage/storage-failure.js';
import type { ThreadRequest } from './messages.js';

export class RequestHandler {
  #connection: Database | undefined;
  #erasure: FileErasure | undefined;
  #pinned: PinnedFile | undefined;
  #scrub: ScrubPass | undefined;
  #scrubPosition: string | undefined;

  constructor(
    private readonly file: string,
    private readonly open: (file: string) => Database = openForReading,
  ) {}

  /**
   * Executes a request.
   * @throws {QueryError} for an invalid request
   * @throws {LongSearch} for a request that would keep other requests waiting
   */
  to(request: ThreadRequest): unknown {
    try {
      return this.#execute(request);
    } catch (error) {
      if (isStorageFailure(error)) this.disconnect();
      throw !(error instanceof QueryError) && exceedsStatementLimit(error)
        ? statementTooLarge(messageOf(error))
        : error;
    }
  }

  /**
   * Closes the connection. The next request opens the file again, without this connection's cached pages, statements and
   * transaction.
   */
  disconnect(): void {
    const connection = this.#connection;
    this.#connection = undefined;
    connection?.close();
    this.#erasure?.close();
    this.#erasure = undefined;
    this.#scrubPosition = this.#scrub?.position ?? this.#scrubPosition;
    this.#scrub = undefined;
  }

  get #database(): Database {
    return (this.#connection ??= this.open(this.file));
  }

  #execute(request: ThreadRequest): unknown {
    switch (request.kind) {
      case 'begin-scrub':
        return void (this.#scrubPosition = request.position);
      case 'scrub':
        return (this.#scrub ??= new ScrubPass(this.#database, this.#scrubPosition)).step();
      case 'scrub-position':
        return this.#scrub?.position ?? this.#scrubPosition;
      case 'erase':
        return (this.#erasure ??= new FileErasure(this.file, request.descriptor)).step(request.cursor);
      case 'open-image':
        return (this.#pinned ??= new PinnedFile(this.file, request.descriptor)).openImage(request.id);
      case 'read-image':
        return this.#pinnedFile.read(request.id, request.offset, request.maxLength);
      case 'measure-log':
        return this.#pinnedFile.dueBytes;
      case 'checkpoint-log':
        this.#pinnedFile.preserveChanges();
        return this.#pinnedFile.checkpoint();
      case 'close-image':
        return this.#closeImage(request.id);
      case 'compact':
        return withDatabase(this.file, (database) => copyInto(database, request.target));
      case 'keep-partition':
        return keepOnlyPartition(this.file, request.partitionId);
      default:
        return this.#query(request);
    }
  }

  get #pinnedFile(): PinnedFile {
    if (this.#pinned === undefined) throw new Error('The image is closed.');
    return this.#pinned;
  }

  /**
   * Closes an image, which is a frozen view of the database file. When no image is left, the file is closed too. Otherwise this
   * thread would keep reading the old file if a new file replaced it.
   */
  #closeImage(id: number): void {
    const pinned = this.#pinned;
    pinned?.closeImage(id);
    if (pinned?.hasImages === true) return;
    this.#pinned = undefined;
    pinned?.close();
    this.disconnect();
  }

  #query(request: Request | Extract<ThreadRequest, { kind: 'long' | 'count' }>): unknown {
    this.#database.exec('BEGIN');
    let isIntact = true;
    try {
      if (request.kind === 'long') return this.#read(request.request);
      if (request.kind === 'count')
        return countAll(this.#database, ENTITIES[request.entity], request.filter, request.access);
      return quickly(() => this.#read(request));
    } catch (error) {
      isIntact = !isStorageFailure(error);
      throw error;
    } finally {
      // SQLite may have rolled back by itself, and the error of a commit would then hide the real one.
      if (isIntact) this.#database.exec('COMMIT');
    }
  }

  #read(request: Request): unknown {
    switch (request.kind) {
      case 'search': {
        const { entity, query, access } = request;
        if (query.neededFor === undefined) return search(this.#database, ENTITIES[entity], query, access);
        const other = { entity: ENTITIES[query.neededFor.kind], filter: query.neededFor.filter };
        return searchNeededRows(this.#database, ENTITIES[entity], query, other, access);
      }
      case 'find':
        return find(this.#database, ENTITIES[request.entity], request.key, request.access);
      case 'ask':
        return runQuery(this.#database, request.name, request.query, request.access);
      case 'progress':
        return this.#database
          .prepare<PartitionRow>('SELECT * FROM partitions')
          .all()
          .map((row): Progress => ({
            partitionId: row.id,
            position: row.position,
            recordTimeMs: row.recordTimeMs,
            completeSinceMs: row.completeSinceMs ?? undefined,
            gaps: readGaps(this.#database, row.id),
          }));
    }
  }
}
