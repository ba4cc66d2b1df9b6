/** Verifies the files of one replica, and distinguishes damage from a write that a crash has interrupted. It changes no file. */
import { readFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { systemErrorCode } from '@grevy/log';
import type { Pace } from '@grevy/runtime';
import { isIntactSnapshot, lastSequenceIn } from './file-formats.js';
import {
  blockIndexOf,
  directoriesOf,
  filesOf,
  ignoreMissing,
  META_GROUP,
  ownerOf,
  streamDirectory,
} from './replica-files.js';
import { changedFiles, type ListedReplica } from './shutdown-manifest.js';
import type { SequenceRange, VerifiedBlocks } from './verified-blocks.js';

export interface VerifyOptions {
  readonly directory: string;
  /** Whether the server has opened the files, and so has removed the torn tails of an earlier crash. */
  readonly isRecovered: boolean;
  /**
   * Returns whether the verification has used up its time budget. From then on, only the two newest blocks of the stream and of
   * its Raft log are read.
   */
  readonly isOverBudget: () => boolean;
  readonly pace: Pace;
  readonly verifiedBlocks: VerifiedBlocks;
  readonly onMessages?: (range: SequenceRange) => void;
}

export interface Verification {
  readonly damagedFiles: readonly string[];
  /** Whether all blocks were read. */
  readonly isComplete: boolean;
  /** The last sequence in the files. For the meta group, this is a Raft index. */
  readonly lastSequence: number;
  /**
   * The sequence up to which all messages are known to be committed. A rebuilt replica must reach this sequence before it can
   * replace this one.
   */
  readonly committedSequence: number;
}

export async function verifyReplica(replica: ListedReplica, options: VerifyOptions): Promise<Verification> {
  const { directory, isRecovered, isOverBudget, pace, verifiedBlocks } = options;
  const isMeta = replica.name === META_GROUP;
  const files = await filesOf(directory, replica);
  const damaged = new Set(await changedFiles(directory, replica));
  verifiedBlocks.retain(new Set(files.map((file) => join(directory, file))));
  const read = <T>(file: string, reader: (path: string) => Promise<T>): Promise<T | undefined> =>
    reader(join(directory, file)).catch((error: unknown) =>
      systemErrorCode(error) === 'EIO' ? void damaged.add(file) : ignoreMissing(error),
    );

  let snapshotSequence = 0;
  for (const file of files.filter((each) => basename(each).startsWith('snap.'))) {
    const bytes = await read(file, (path) => readFile(path));
    if (isMeta) snapshotSequence = Math.max(snapshotSequence, Number(file.split('.').at(-1)));
    if (bytes === undefined) continue;
    if (!isIntactSnapshot(bytes, basename(ownerOf(file)))) damaged.add(file);
    else if (!isMeta) snapshotSequence = Math.max(snapshotSequence, lastSequenceIn(bytes));
  }

  let isComplete = true;
  const verifyBlocks = async (owner: string, isStream: boolean): Promise<number> => {
    const blocks = files.filter((file) => ownerOf(file) === owner && file.endsWith('.blk'));
    // After a crash, partly written blocks of a replicated stream are not damage. The NATS server syncs such a stream only when
    // it takes a snapshot, and restores the later messages from the Raft log.
    const isReplayed = isStream && replica.groups.length > 0 && !isRecovered;
    let last = 0;
    for (const file of blocks.sort((a, b) => blockIndexOf(a) - blockIndexOf(b))) {
      if (isOverBudget() && !blocks.slice(-2).includes(file)) {
        isComplete = false;
        continue;
      }
      const block = await read(file, (path) => verifiedBlocks.verify(path, pace));
      if (block === undefined) continue;
      if (isStream) for (const range of block.messages) options.onMessages?.(range);
      last = Math.max(last, block.lastSequence);
      if (block.isIntact) continue;
      const final = block.finalRecord;
      const isTorn = isReplayed ? last >= snapshotSequence : file === blocks.at(-1) && final === undefined;
      if (!isTorn || block.length < Number(replica.manifest?.[file] ?? 0)) damaged.add(file);
      last = Math.max(last, final?.sequence ?? 0);
    }
    return last;
  };
  let lastSequence = isMeta ? snapshotSequence : 0;
  for (const owner of directoriesOf(replica)) {
    const isStream = owner === streamDirectory(replica.name);
    const last = await verifyBlocks(owner, isStream);
    if (isStream || isMeta) lastSequence = Math.max(lastSequence, last);
  }
  // A stream contains only committed messages, but a Raft log may end with uncommitted entries.
  const committedSequence = Math.max(snapshotSequence, isMeta ? 0 : lastSequence);
  return { damagedFiles: [...damaged], isComplete, lastSequence, committedSequence };
}
