/**
 * Loads the positions of the exporters of a partition, and makes what they acknowledge durable at intervals.
 *
 * Invariants:
 *  1. One write runs at a time, with the positions that were acknowledged at its start. Nothing is written before the load.
 *  2. A failed write, as on a full disk, stops no exporter and is retried after the interval.
 *  3. While nothing is acknowledged, no timer is set.
 */
import { exporterLogger, type ExporterLog } from './exporter-logger.js';
import { invariant, type Runtime, type Timer } from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import { missingExporterText, type MissingExporter } from '@grevy/management';
import type { ExporterLoop } from './exporter-loop.js';
import { isServerExporterId, statusOfMissing } from './missing-exporters.js';
import type { PositionStore, StoredPosition, StoredPositions } from './position-store.js';

const NEVER_ACKNOWLEDGED: StoredPosition = { position: -1, metadata: undefined };

export interface PositionKeeperOptions {
  /** The export loop of each exporter. The list must be filled before `restore` is called. */
  readonly loops: readonly ExporterLoop[];
  readonly store: PositionStore;
  readonly runtime: Runtime;
  readonly log: ExporterLog;
  /** See `ExportingSettings.forgetsMissing`. */
  readonly forgetsMissing?: boolean | undefined;
  /** Called after each attempt to store the positions, whether it has succeeded or failed. */
  readonly onAttempt: () => void;
}

export class PositionKeeper {
  readonly #options: PositionKeeperOptions;
  #stored: StoredPositions | undefined;
  /** The positions of the exporters that are missing from the settings. They are stored along with the others. */
  readonly #missing = new Map<string, StoredPosition>();
  #storing: Promise<void> = Promise.resolve();
  /** The interval between writes; undefined before `start` and after `close`. */
  #intervalMs: number | undefined;
  #timer: Timer | undefined;
  #failure: string | undefined;

  constructor(options: PositionKeeperOptions) {
    this.#options = options;
  }

  /** The reason why the last write of the exporters' positions failed; undefined if it succeeded. */
  get failure(): string | undefined {
    return this.#failure;
  }

  /** The missing exporters as they are stored, because the log may be compacted only by what survives a crash. */
  get missing(): readonly MissingExporter[] {
    return [...(this.#stored ?? [])]
      .filter(([id]) => this.#missing.has(id))
      .map(([id, entry]) => statusOfMissing(id, entry));
  }

  /**
   * Gives every exporter its stored position, and notes which exporters are missing from the settings.
   * @throws {Error} when an exporter has seen records that the log does not have
   */
  async restore(committedPosition: number): Promise<void> {
    const { loops, store, log, forgetsMissing = false } = this.#options;
    const stored = await store.load();
    for (const loop of loops) {
      const entry = stored.get(loop.id) ?? NEVER_ACKNOWLEDGED;
      const isBeyondLog = entry.position > committedPosition;
      if (entry.wasInvalid === true || (isBeyondLog && loop.isCustom && entry.isChecked !== true)) {
        loop.restore(fromOldestRecord(entry));
        exporterLogger(loop.id, log).warn(
          `An earlier release has stored a wrong position for the exporter '${loop.id}', and may have skipped records. ` +
            'The exporter gets all records that are still in the log, unless it finds a valid position in its target.',
        );
        continue;
      }
      if (isBeyondLog) {
        throw new Error(
          `Exporter '${loop.id}' has exported up to position ${entry.position}, but the log ends at ${committedPosition}: records are lost. ` +
            'Restore the data directory from a backup or a replica.',
        );
      }
      loop.restore(entry);
    }
    for (const [id, entry] of stored) {
      if (loops.some((loop) => loop.id === id)) continue;
      if (forgetsMissing || (isServerExporterId(id) && entry.isNamedByUser !== true)) {
        logRemoval(id, log);
        continue;
      }
      this.#missing.set(id, entry);
      exporterLogger(id, log).warn(missingExporterText(statusOfMissing(id, entry)));
    }
    this.#stored = stored;
    await this.#store();
  }

  /** Stops keeping the log for an exporter, if it is missing. */
  release(id: string): void {
    const entry = this.#missing.get(id);
    if (entry === undefined || entry.isReleased === true) return;
    const released = { ...entry, isReleased: true } as const;
    this.#missing.set(id, released);
    exporterLogger(id, this.#options.log).warn(missingExporterText(statusOfMissing(id, released)));
    this.storeSoon();
  }

  /**
   * Deletes the position of an exporter, if it is missing.
   * @throws {Error} when the positions cannot be stored
   */
  async remove(id: string): Promise<void> {
    if (!this.#missing.delete(id)) return;
    logRemoval(id, this.#options.log);
    this.storeSoon();
    await this.#store();
    if (this.#failure !== undefined) throw new Error(`The removal is not stored yet: ${this.#failure}`);
  }

  /** Starts storing acknowledged positions, at most `intervalMs` after their acknowledgement. */
  start(intervalMs: number): void {
    invariant(this.#stored !== undefined, 'Positions must be loaded before exporting starts');
    this.#intervalMs = intervalMs;
    this.storeSoon();
  }

  /** Schedules a write, because a position has changed. */
  storeSoon(): void {
    if (this.#intervalMs === undefined) return;
    this.#timer ??= this.#options.runtime.after(this.#intervalMs, () => {
      this.#timer = undefined;
      void this.#store().then(() => {
        if (this.#failure !== undefined) this.storeSoon();
      });
    });
  }

  /**
   * Stores the exporters' positions now, without waiting for the interval. A failure is not thrown, but reported through the
   * property `failure`.
   */
  storeNow(): Promise<void> {
    return this.#store();
  }

  /** Stops the timer, and stores the final positions. */
  async close(): Promise<void> {
    this.#intervalMs = undefined;
    this.#timer?.cancel();
    await this.#store();
  }

  #store(): Promise<void> {
    this.#storing = this.#storing.then(async () => {
      const { loops, store, onAttempt } = this.#options;
      const entries = (entryOf: (loop: ExporterLoop) => StoredPosition) =>
        new Map([...loops.map((loop) => [loop.id, entryOf(loop)] as const), ...this.#missing]);
      const acknowledged = entries(({ progress }) => progress.effective);
      if (this.#stored === undefined || equal(acknowledged, this.#stored)) return;
      const saved = entries((loop) => loop.positionToStore());
      try {
        await store.save(saved);
        this.#stored = acknowledged;
        for (const { id, progress } of loops) {
          progress.markStored(saved.get(id) ?? NEVER_ACKNOWLEDGED);
        }
        this.#failure = undefined;
      } catch (error) {
        this.#failure = messageOf(error);
      }
      onAttempt();
    });
    return this.#storing;
  }
}

/**
 * Resets an exporter's stored position that does not match the log, so that the exporter starts again at the oldest record. Its
 * metadata, its count of refused records and its record format are kept.
 */
function fromOldestRecord(entry: StoredPosition): StoredPosition {
  const { position, metadata, unresolvedRecords, recordFormat } = entry;
  return {
    position: -1,
    metadata,
    ...(position > 0 && { rejectedPosition: position }),
    ...(unresolvedRecords !== undefined && { unresolvedRecords }),
    ...(recordFormat !== undefined && { recordFormat }),
  };
}

function logRemoval(id: string, log: ExporterLog): void {
  exporterLogger(id, log).info(
    `The exporter '${id}' is not configured anymore. Its lastExportedPosition is removed from the state.`,
  );
}

function equal(a: StoredPositions, b: StoredPositions): boolean {
  return a.size === b.size && [...a].every(([id, entry]) => b.get(id) === entry);
}
