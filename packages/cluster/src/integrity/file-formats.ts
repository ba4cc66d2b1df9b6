/**
 * Reads the checksums and sequences in the files of `nats-server`, which has no command that verifies a replica without cutting
 * off the damaged part. Tests against the real server guard these layouts, whose numbers are little-endian:
 *
 *     record of a block   length:4 sequence:8 time:8 subjectLength:2 subject [headersLength:4] content checksum:8
 *     Raft snapshot       term:8 index:8 peersLength:4 peers state checksum:8
 */
import { createHash } from 'node:crypto';
import { highwayHash } from './highway-hash.js';

const HEADER_BYTES = 22;
const CHECKSUM_BYTES = 8;
const HAS_HEADERS = 2 ** 31;
/** The number of bits in a record's sequence. The two bits above them mark a deleted message. */
const SEQUENCE_BITS = 62;
const STREAM_STATE_MAGIC = 42;

export interface BlockRecord {
  readonly sequence: number;
  readonly isMessage: boolean;
  readonly length: number;
}

export class MessageBlock {
  readonly #key: Buffer;

  /** @param owner the name of the stream, or of the Raft group for a block of a Raft log */
  constructor(
    private readonly bytes: Buffer,
    owner: string,
    index: number,
  ) {
    this.#key = keyOf(`${owner}-${index}`);
  }

  /** Returns the record at an offset, or undefined if the record is incomplete or has a wrong checksum. */
  recordAt(offset: number): BlockRecord | undefined {
    const length = this.#lengthAt(offset);
    if (length < HEADER_BYTES + CHECKSUM_BYTES || offset + length > this.bytes.length) return undefined;
    const record = this.bytes.subarray(offset, offset + length);
    const subjectEnd = HEADER_BYTES + record.readUInt16LE(20);
    const contentStart = subjectEnd + (record.readUInt32LE(0) >= HAS_HEADERS ? 4 : 0);
    const hashed = Buffer.concat([
      record.subarray(4, 20),
      record.subarray(HEADER_BYTES, subjectEnd),
      record.subarray(contentStart, -CHECKSUM_BYTES),
    ]);
    if (highwayHash(this.#key, hashed) !== checksumOf(record)) return undefined;
    // The checksum does not cover the length of the headers, so that length is checked separately: the headers must end with an
    // empty line.
    if (contentStart > subjectEnd) {
      const headersEnd = contentStart + record.readUInt32LE(subjectEnd);
      if (record.subarray(headersEnd - 4, headersEnd).toString() !== '\r\n\r\n') return undefined;
    }
    const flagged = record.readBigUInt64LE(4);
    const sequence = BigInt.asUintN(SEQUENCE_BITS, flagged);
    return { sequence: Number(sequence), isMessage: sequence === flagged, length };
  }

  /** The record that ends exactly with the file, if it is intact. A block with a torn tail has none. */
  finalRecord(): BlockRecord | undefined {
    const { length } = this.bytes;
    for (let offset = length - HEADER_BYTES - CHECKSUM_BYTES; offset >= 0; offset--) {
      if (offset + this.#lengthAt(offset) === length) return this.recordAt(offset);
    }
    return undefined;
  }

  #lengthAt(offset: number): number {
    return offset + 4 > this.bytes.length ? 0 : this.bytes.readUInt32LE(offset) & ~HAS_HEADERS;
  }
}

export function isIntactSnapshot(bytes: Buffer, group: string): boolean {
  if (bytes.length <= CHECKSUM_BYTES) return false;
  return highwayHash(keyOf(group), bytes.subarray(0, -CHECKSUM_BYTES)) === checksumOf(bytes);
}

/** The last sequence of a stream according to an intact Raft snapshot; 0 if the snapshot has another kind of state. */
export function lastSequenceIn(snapshot: Buffer): number {
  const state = snapshot.subarray(20 + snapshot.readUInt32LE(16));
  if (state[0] !== STREAM_STATE_MAGIC) return 0;
  // The magic byte is followed by a version byte and four varints: messages, bytes, first sequence and last sequence.
  let offset = 2;
  const readVarint = (): number => {
    const byte = state.readUInt8(offset++);
    return byte < 128 ? byte : byte - 128 + 128 * readVarint();
  };
  for (let skipped = 0; skipped < 3; skipped++) readVarint();
  return readVarint();
}

function keyOf(name: string): Buffer {
  return createHash('sha256').update(name).digest();
}

function checksumOf(bytes: Buffer): bigint {
  return bytes.readBigUInt64LE(bytes.length - CHECKSUM_BYTES);
}
