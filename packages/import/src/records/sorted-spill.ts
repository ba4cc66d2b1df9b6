/**
 * Sorts more lines than fit into memory: an external merge sort. Lines with the same order keep the order in which they
 * were added. The temporary file has no name, so its personal data is gone however the process ends.
 */
import { randomUUID } from 'node:crypto';
import { closeSync, openSync, readSync, unlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { deflateRawSync, inflateRawSync } from 'node:zlib';
import { append } from '@grevy/protocol/grouping';
import { messageOf } from '@grevy/protocol/message-of';
import { MAX_MERGED_RUNS, MAX_SORTED_IN_MEMORY } from '../limits.js';
import { UnreadableSource } from './record-source.js';

export interface SortedLine {
  readonly order: number;
  /** The line's text, which must not contain line breaks. */
  readonly text: string;
}

/** A run of sorted lines in the file, stored as length-prefixed compressed blocks. */
interface Run {
  readonly start: number;
  readonly end: number;
}

const BLOCK_LENGTH = 128 * 1024;
const HEADER_BYTES = 4;

export class SortedSpill {
  readonly #maxInMemory: number;
  readonly #pending = new Map<number, SortedLine[]>();
  readonly #runs = new Map<number, Run[]>();
  #pendingLength = 0;
  #file: number | undefined;
  #fileSize = 0;

  constructor(maxInMemory = MAX_SORTED_IN_MEMORY) {
    this.#maxInMemory = maxInMemory;
  }

  /**
   * Adds a line.
   * @param list the id of the list; each list is sorted and read separately
   */
  add(list: number, order: number, text: string): void {
    append(this.#pending, list, { order, text });
    this.#pendingLength += text.length;
    if (this.#pendingLength > this.#maxInMemory) this.#flush();
  }

  *read(list: number): Generator<SortedLine, void> {
    let runs = this.#runs.get(list) ?? [];
    while (runs.length > MAX_MERGED_RUNS) {
      const longer: Run[] = [];
      for (let first = 0; first < runs.length; first += MAX_MERGED_RUNS) {
        const group = runs.slice(first, first + MAX_MERGED_RUNS);
        longer.push(this.#write(merged(group.map((run) => this.#linesOf(run)))));
      }
      this.#runs.set(list, (runs = longer));
    }
    const pending = sorted(this.#pending.get(list) ?? []);
    yield* merged([...runs.map((run) => this.#linesOf(run)), pending.values()]);
  }

  close(): void {
    if (this.#file !== undefined) closeSync(this.#file);
    this.#file = undefined;
    this.#pending.clear();
    this.#runs.clear();
  }

  #flush(): void {
    for (const [list, lines] of this.#pending) append(this.#runs, list, this.#write(sorted(lines)));
    this.#pending.clear();
    this.#pendingLength = 0;
  }

  #write(lines: Iterable<SortedLine>): Run {
    const start = this.#fileSize;
    let block = '';
    for (const { order, text } of lines) {
      block += `${order} ${text}\n`;
      if (block.length < BLOCK_LENGTH) continue;
      this.#append(block);
      block = '';
    }
    if (block !== '') this.#append(block);
    return { start, end: this.#fileSize };
  }

  #append(block: string): void {
    const bytes = Buffer.concat([Buffer.alloc(HEADER_BYTES), deflateRawSync(block, { level: 1 })]);
    bytes.writeUInt32LE(bytes.length - HEADER_BYTES);
    try {
      writeFileSync((this.#file ??= openUnnamedFile()), bytes);
    } catch (cause) {
      throw new UnreadableSource(
        `The records cannot be sorted in ${tmpdir()}: ${messageOf(cause)}. Name a directory with more space in TMPDIR.`,
        { cause },
      );
    }
    this.#fileSize += bytes.length;
  }

  *#linesOf({ start, end }: Run): Generator<SortedLine, void> {
    for (let at = start; at < end;) {
      const length = this.#bytesAt(at, HEADER_BYTES).readUInt32LE();
      const block = inflateRawSync(this.#bytesAt(at + HEADER_BYTES, length)).toString();
      at += HEADER_BYTES + length;
      for (const line of block.slice(0, -1).split('\n')) {
        const blank = line.indexOf(' ');
        yield { order: Number(line.slice(0, blank)), text: line.slice(blank + 1) };
      }
    }
  }

  #bytesAt(offset: number, length: number): Buffer {
    if (this.#file === undefined) throw new Error('Expected the sorted records to be open.');
    const bytes = Buffer.allocUnsafe(length);
    return bytes.subarray(0, readSync(this.#file, bytes, 0, length, offset));
  }
}

function openUnnamedFile(): number {
  const path = join(tmpdir(), `grevy-sort-${randomUUID()}`);
  const file = openSync(path, 'ax+', 0o600);
  unlinkSync(path);
  return file;
}

function sorted(lines: SortedLine[]): readonly SortedLine[] {
  return lines.sort((one, other) => one.order - other.order);
}

function* merged(runs: readonly Iterator<SortedLine, unknown>[]): Generator<SortedLine, void> {
  const cursors = runs.map((run) => ({ run, line: nextOf(run) }));
  for (;;) {
    let least: (typeof cursors)[number] | undefined;
    for (const cursor of cursors) {
      if ((cursor.line?.order ?? Infinity) < (least?.line?.order ?? Infinity)) least = cursor;
    }
    if (least?.line === undefined) return;
    yield least.line;
    least.line = nextOf(least.run);
  }
}

function nextOf(run: Iterator<SortedLine, unknown>): SortedLine | undefined {
  const next = run.next();
  return next.done === true ? undefined : next.value;
}
