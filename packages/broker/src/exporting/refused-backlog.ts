/**
 * Lets an operator retry or discard the records that an exporter's target has refused, for one exporter and partition. The
 * exporter appends such records to a file on another thread. A retry claims that file by renaming it, so records that are refused
 * again go into a new file.
 * Invariants:
 * 1. A line leaves the claimed file only after the retry has reported it as exported or refused again.
 * 2. Only the latest claim counts, so two retries at once cannot remove each other's lines.
 */
import { createReadStream, createWriteStream } from 'node:fs';
import { rm, stat } from 'node:fs/promises';
import { pipeline } from 'node:stream/promises';
import { systemErrorCode, whenMissing } from '@grevy/log';
import { rename } from '@grevy/runtime/rename';
import { RETRIED_BYTES_PER_STEP, RETRIED_RECORDS_PER_STEP } from '../limits.js';
import { refusedRecordsPath, storeRefusedLines } from './refused-records.js';

const LINE_FEED = 0x0a;

export interface RefusedClaim {
  readonly claimId: number;
  /**
   * Whether this retry covers only the records that an earlier, unfinished retry has left. Records that were refused since then
   * need a further retry.
   */
  readonly isRest: boolean;
}

export interface RefusedLines {
  /** The lines that were read; empty at the end of the file. */
  readonly lines: readonly string[];
  /** The byte offset in the file at which the next line begins. */
  readonly offset: number;
}

export class RefusedBacklog {
  readonly path: string;
  readonly #claimedPath: string;
  /** Caches the line counts, because health checks are frequent and the files rarely change. */
  readonly #counts = new Map<string, { readonly version: string; readonly count: number }>();
  #claimId = 0;
  #lastStep: Promise<unknown> = Promise.resolve();

  constructor(partitionDirectory: string, exporterId: string) {
    this.path = refusedRecordsPath(partitionDirectory, exporterId);
    this.#claimedPath = `${this.path}.retrying`;
  }

  count(): Promise<number> {
    return this.#inTurn(
      async () => (await this.#countOf(this.path)) + (await this.#countOf(this.#claimedPath)),
    );
  }

  claim(): Promise<RefusedClaim> {
    return this.#inTurn(async () => {
      const isRest = (await stat(this.#claimedPath).catch(whenMissing(undefined))) !== undefined;
      if (!isRest) await rename(this.path, this.#claimedPath).catch(whenMissing(undefined));
      return { claimId: ++this.#claimId, isRest };
    });
  }

  /** Reads a limited number of lines from the file of records that a retry has claimed, starting at a byte offset. */
  read(claimId: number, from: number): Promise<RefusedLines> {
    return this.#inTurn(async () => {
      this.#requireLatest(claimId);
      const lines: string[] = [];
      let offset = from;
      for await (const line of wholeLines(this.#claimedPath, from)) {
        offset += line.length;
        if (!isBlank(line)) lines.push(line.toString().trim());
        if (lines.length >= RETRIED_RECORDS_PER_STEP || offset - from >= RETRIED_BYTES_PER_STEP) break;
      }
      return { lines, offset };
    });
  }

  /**
   * Ends a retry of the records that an exporter has refused, and unlocks their file. The retry has handled the lines before the
   * byte `offset`, so these lines are removed.
   */
  release(claimId: number, offset: number): Promise<void> {
    return this.#inTurn(async () => {
      this.#requireLatest(claimId);
      this.#claimId += 1;
      const rest = wholeLines(this.#claimedPath, offset);
      const isFinished = (await rest.next()).done === true;
      await rest.return(undefined);
      if (isFinished) return rm(this.#claimedPath, { force: true });
      if (offset === 0) return;
      const shortened = `${this.#claimedPath}.tmp`;
      await pipeline(
        wholeLines(this.#claimedPath, offset),
        createWriteStream(shortened, { mode: 0o600, flush: true }),
      );
      await rename(shortened, this.#claimedPath);
    });
  }

  /**
   * Stores refused records that another broker has handed over. They go into the file that retries use, and not into the main
   * file, because the exporter may be writing to the main file at the same time.
   */
  adopt(lines: readonly string[]): Promise<void> {
    return this.#inTurn(() => storeRefusedLines(this.#claimedPath, lines));
  }

  /** Discards the refused records. Their files are renamed and not deleted. */
  discard(nowMs: number): Promise<void> {
    return this.#inTurn(async () => {
      this.#claimId += 1;
      for (const path of [this.path, this.#claimedPath]) {
        await rename(path, `${path}.discarded-${nowMs}`).catch(whenMissing(undefined));
      }
    });
  }

  async #countOf(path: string): Promise<number> {
    const file = await stat(path).catch(whenMissing(undefined));
    if (file === undefined) return 0;
    const version = `${file.ino} ${file.size} ${file.mtimeMs}`;
    const known = this.#counts.get(path);
    if (known?.version === version) return known.count;
    let count = 0;
    for await (const line of wholeLines(path, 0)) if (!isBlank(line)) count += 1;
    this.#counts.set(path, { version, count });
    return count;
  }

  #requireLatest(claimId: number): void {
    if (claimId !== this.#claimId) throw new Error('Another command has taken over these records.');
  }

  #inTurn<Result>(step: () => Promise<Result>): Promise<Result> {
    const result = this.#lastStep.then(step);
    this.#lastStep = result.catch(() => undefined);
    return result;
  }
}

/**
 * Yields the lines of a file of refused records, each with its line feed. An incomplete last line is skipped. Nothing is lost,
 * because a record that was not fully written here is exported again.
 */
async function* wholeLines(path: string, start: number): AsyncGenerator<Buffer, void> {
  let unfinished: Buffer[] = [];
  try {
    for await (const piece of createReadStream(path, { start }) as AsyncIterable<Buffer>) {
      let from = 0;
      for (let end = piece.indexOf(LINE_FEED); end !== -1; end = piece.indexOf(LINE_FEED, from)) {
        yield Buffer.concat([...unfinished, piece.subarray(from, end + 1)]);
        [unfinished, from] = [[], end + 1];
      }
      unfinished.push(piece.subarray(from));
    }
  } catch (error) {
    if (systemErrorCode(error) !== 'ENOENT') throw error;
  }
}

function isBlank(line: Buffer): boolean {
  return line.length <= '\r\n'.length;
}
