/**
 * Syncs the newest block file of a JetStream stream to disk, when that block gets its first message and when another block is
 * deleted (ADR 267). Otherwise a purge could delete all synced blocks, and a power cut could lose the unsynced rest. Every
 * replica would then have less data than its Raft snapshot says, and would wait forever for a leader to send the missing data.
 */
import { type FSWatcher, watch } from 'node:fs';
import { open, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { systemErrorCode } from '@grevy/log';
import { messageOf } from '@grevy/protocol/message-of';
import type { WaitingOptions } from '../jetstream/until-answered.js';
import { SERVER_CHECK_PERIOD_MS } from '../limits.js';
import { repeatUntilClosed } from '../nats/repeat-until-closed.js';
import { blockIndexOf, ignoreMissing, namesIn, streamDirectory, streamNames } from './replica-files.js';
import type { StreamStore } from './stream-store.js';

interface WatchedStream {
  readonly name: string;
  readonly folder: string;
  /**
   * Identifies the folder by its inode and creation time. It changes when the folder is replaced, after which the watcher gets no
   * more events.
   */
  readonly identity: string;
  watcher: FSWatcher | undefined;
  /** The name of the stream's newest block file, once its first message has been synced to disk. */
  syncedBlock: string | undefined;
}

export class BlockSync {
  readonly #streams = new Map<string, WatchedStream>();
  readonly #due = new Set<WatchedStream>();
  /** The names of the streams whose last sync has failed. */
  readonly #failing = new Set<string>();
  #isSyncing = false;

  constructor(
    private readonly store: Pick<StreamStore, 'directory' | 'damaged'>,
    private readonly waiting: WaitingOptions,
  ) {}

  start(): void {
    repeatUntilClosed(SERVER_CHECK_PERIOD_MS, this.waiting, () => this.#watchStreams());
    this.waiting.closed.addEventListener('abort', () =>
      this.#streams.forEach(({ watcher }) => watcher?.close()),
    );
  }

  /**
   * Starts watching the folder of each JetStream stream for changes. If a folder cannot be watched, or its last sync to disk has
   * failed, each call syncs its newest block file again.
   */
  async #watchStreams(): Promise<void> {
    const { directory } = this.store;
    for (const name of new Set([...this.#streams.keys(), ...(await streamNames(directory))])) {
      const folder = join(directory, streamDirectory(name), 'msgs');
      const stats = await stat(folder).catch(ignoreMissing);
      const identity = stats && `${stats.ino} ${stats.birthtimeMs}`;
      const known = this.#streams.get(name);
      if (known?.watcher !== undefined && known.identity === identity && !this.#failing.has(name)) continue;
      known?.watcher?.close();
      this.#streams.delete(name);
      if (identity === undefined || this.waiting.closed.aborted) continue;
      const stream: WatchedStream = { name, folder, identity, watcher: undefined, syncedBlock: undefined };
      stream.watcher = this.#watch(stream);
      this.#streams.set(name, stream);
      void this.#sync(stream);
    }
  }

  #watch(stream: WatchedStream): FSWatcher | undefined {
    // The folder is not watched on Windows, because a watcher there would keep `nats-server` from renaming the parent folder.
    if (process.platform === 'win32') return undefined;
    try {
      return watch(stream.folder, { persistent: false }, (event, file) => {
        const isAppend = event === 'change' && file === stream.syncedBlock;
        if (!isAppend && file?.endsWith('.blk') !== false) void this.#sync(stream);
      }).on('error', () => (stream.watcher = undefined));
    } catch {
      return undefined;
    }
  }

  /**
   * Syncs a stream's newest block file to disk. Streams are synced one at a time, so that a hanging disk cannot occupy the whole
   * thread pool.
   */
  async #sync(requested: WatchedStream): Promise<void> {
    this.#due.add(requested);
    if (this.#isSyncing) return;
    this.#isSyncing = true;
    for (const stream of this.#due) {
      this.#due.delete(stream);
      try {
        stream.syncedBlock = await this.#syncNewestBlock(stream).catch(ignoreMissing);
        this.#failing.delete(stream.name);
      } catch (error) {
        this.#noteFailure(stream.name, error);
      }
    }
    this.#isSyncing = false;
  }

  #noteFailure(name: string, error: unknown): void {
    if (this.#failing.has(name)) return;
    this.#failing.add(name);
    this.waiting.onWaiting(
      `The newest block of ${name} cannot be synced, and is retried: ${messageOf(error)}`,
    );
  }

  async #syncNewestBlock({ name, folder }: WatchedStream): Promise<string | undefined> {
    const blocks = (await namesIn(folder)).filter((file) => file.endsWith('.blk'));
    const [newest] = blocks.sort((a, b) => blockIndexOf(b) - blockIndexOf(a));
    if (newest === undefined) return undefined;
    const file = await open(join(folder, newest), 'r+');
    try {
      if ((await file.stat()).size === 0) return undefined;
      await file.datasync();
      return newest;
    } catch (error) {
      // The replica is marked as damaged at once. The kernel may report a failed write only once, and this call has received that
      // report, so the NATS server may never notice the failure.
      if (systemErrorCode(error) === 'EIO')
        await this.store.damaged.add(name, `${newest} could not be synced`);
      throw error;
    } finally {
      await file.close();
    }
  }
}
