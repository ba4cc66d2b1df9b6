/**
 * Verifies the blocks of one replica, and remembers the results for a day, because the checksums of NATS are slow to compute.
 * Within that day, an unchanged file is not read again. In a file that has grown, only the new records are verified, provided
 * that a fast CRC shows the older ones unchanged.
 */
import { readFile, stat } from 'node:fs/promises';
import { basename } from 'node:path';
import { SCRUB_PERIOD_MS } from '@grevy/broker';
import { crc32 } from '@grevy/log';
import type { Runtime } from '@grevy/protocol';
import type { Pace } from '@grevy/runtime';
import { SCRUB_SLICE_BYTES } from '../limits.js';
import { MessageBlock, type BlockRecord } from './file-formats.js';
import { blockIndexOf, ownerOf } from './replica-files.js';

export type SequenceRange = readonly [first: number, last: number];

/** The records of a block up to the first bad one. */
interface IntactPrefix {
  readonly length: number;
  readonly lastSequence: number;
  readonly messages: readonly SequenceRange[];
  /** The monotonic time at which the first record was verified. */
  readonly verifiedMs: number;
}

export interface VerifiedBlock extends IntactPrefix {
  readonly isIntact: boolean;
  /** The intact record at the end of the file, if it follows a bad record. */
  readonly finalRecord: BlockRecord | undefined;
  readonly prefixCrc: number;
  /** A value that changes whenever the file is written or replaced. */
  readonly fileVersion: string;
}

export class VerifiedBlocks {
  readonly #byPath = new Map<string, VerifiedBlock>();

  constructor(private readonly runtime: Pick<Runtime, 'monotonicMs'>) {}

  /**
   * Verifies the checksums of a block file, and reuses earlier results where possible.
   * @throws if the file cannot be read
   */
  async verify(path: string, pace: Pace): Promise<VerifiedBlock> {
    const nowMs = this.runtime.monotonicMs();
    const previous = this.#byPath.get(path);
    const known = previous && nowMs - previous.verifiedMs < SCRUB_PERIOD_MS ? previous : undefined;
    const { ino, size, mtimeMs, ctimeMs } = await stat(path);
    const fileVersion = `${ino} ${size} ${mtimeMs} ${ctimeMs}`;
    if (known?.isIntact === true && known.fileVersion === fileVersion) return known;

    const bytes = await readFile(path);
    const block = new MessageBlock(bytes, basename(ownerOf(path)), blockIndexOf(path));
    const start =
      known !== undefined && crc32(bytes.subarray(0, known.length), 0) === known.prefixCrc
        ? known
        : { length: 0, lastSequence: 0, messages: [], verifiedMs: nowMs, prefixCrc: 0 };
    const prefix = await extendPrefix(start, block, pace);
    const isIntact = prefix.length === bytes.length;
    const verified: VerifiedBlock = {
      ...prefix,
      isIntact,
      finalRecord: isIntact ? undefined : block.finalRecord(),
      prefixCrc: crc32(bytes.subarray(start.length, prefix.length), start.prefixCrc),
      fileVersion,
    };
    this.#byPath.set(path, verified);
    return verified;
  }

  /** Forgets the blocks that the server has deleted. */
  retain(paths: ReadonlySet<string>): void {
    for (const path of this.#byPath.keys()) if (!paths.has(path)) this.#byPath.delete(path);
  }
}

async function extendPrefix(start: IntactPrefix, block: MessageBlock, pace: Pace): Promise<IntactPrefix> {
  let { length, lastSequence } = start;
  const messages = [...start.messages];
  let hashedBytes = 0;
  for (let record = block.recordAt(length); record !== undefined; record = block.recordAt(length)) {
    length += record.length;
    lastSequence = Math.max(lastSequence, record.sequence);
    if (record.isMessage) addSequence(messages, record.sequence);
    hashedBytes += record.length;
    if (hashedBytes < SCRUB_SLICE_BYTES) continue;
    await pace({ hashedBytes });
    hashedBytes = 0;
  }
  return { length, lastSequence, messages, verifiedMs: start.verifiedMs };
}

function addSequence(ranges: SequenceRange[], sequence: number): void {
  const newest = ranges.at(-1);
  if (newest?.[1] === sequence - 1) ranges[ranges.length - 1] = [newest[0], sequence];
  else ranges.push([sequence, sequence]);
}
