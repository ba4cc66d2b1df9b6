/** For exporters that append lines to a file: repairs what a crash or a full disk has left at its end. */
import { open } from 'node:fs/promises';

/** What is needed of a `FileHandle` of Node.js that was opened with `a+`. */
export interface AppendedFile {
  stat(): Promise<{ readonly size: number }>;
  read(
    target: Uint8Array,
    offset: number,
    length: number,
    position: number,
  ): Promise<{ readonly bytesRead: number }>;
  truncate(length: number): Promise<void>;
  appendFile(text: string): Promise<void>;
}

/**
 * Wraps a file so that `truncate` also works on Windows, where a handle that appends may not truncate.
 * @param path the path at which `file` was opened
 */
export function truncatable(
  file: AppendedFile & { stat(options: { bigint: true }): Promise<{ readonly ino: bigint }> },
  path: string,
): AppendedFile {
  return {
    stat: () => file.stat(),
    read: (target, offset, length, position) => file.read(target, offset, length, position),
    appendFile: (text) => file.appendFile(text),
    async truncate(length) {
      const writable = await open(path, 'r+');
      try {
        if ((await writable.stat({ bigint: true })).ino !== (await file.stat({ bigint: true })).ino)
          throw new Error(`${path} was replaced while it was being repaired.`);
        await writable.truncate(length);
      } finally {
        await writable.close();
      }
    },
  };
}

const LINE_FEED = 0x0a;
const TAIL_BYTES = 64 * 1024;

/**
 * Makes the file end with a complete line. If the unfinished last line begins like the caller's own lines, it is cut off. Any
 * other text is kept, and gets a line feed. Nobody else may write to the file meanwhile.
 * @param file the result of `truncatable`; a bare handle fails on Windows
 * @param lineStart the text with which each of the caller's lines begins
 * @returns the size of the file afterwards
 */
export async function repairUnfinishedLine(file: AppendedFile, lineStart: string): Promise<number> {
  const { size } = await file.stat();
  if (size === 0 || (await bytesAt(file, size - 1, 1))[0] === LINE_FEED) return size;
  const start = await startOfLastLine(file, size);
  // The text is cut at the first zero byte, because after a power failure, the blocks that had not been written yet read as
  // zeros.
  const [beginning = ''] = (await bytesAt(file, start, lineStart.length)).toString().split('\0');
  if (lineStart.startsWith(beginning)) {
    await file.truncate(start);
    return start;
  }
  await file.appendFile('\n');
  return size + 1;
}

async function startOfLastLine(file: AppendedFile, size: number): Promise<number> {
  for (let end = size; end > 0; end -= TAIL_BYTES) {
    const start = Math.max(0, end - TAIL_BYTES);
    const lastLineFeed = (await bytesAt(file, start, end - start)).lastIndexOf(LINE_FEED);
    if (lastLineFeed !== -1) return start + lastLineFeed + 1;
  }
  return 0;
}

async function bytesAt(file: AppendedFile, position: number, length: number): Promise<Buffer> {
  const buffer = Buffer.alloc(length);
  const { bytesRead } = await file.read(buffer, 0, length, position);
  return buffer.subarray(0, bytesRead);
}
