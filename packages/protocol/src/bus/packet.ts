/**
 * The packets of a remote bus. In each turn of its event loop, a side sends its queued items with separate packets for each kind.
 *
 * `u8` format, `u8` kind, `u16` number of entries, `u32` id of the newest checkpoint that the sender knows (0: none); then for
 * each entry `u32` id, `u8` flags and its content. All entries share one dictionary, as the records of a batch do. Numbers are
 * little-endian.
 *
 * Invariant: a packet has at most `MAX_PACKET_BYTES`, unless its only entry is larger.
 */
import { BatchReader } from '../codec/batch-reader.js';
import { BatchWriter } from '../codec/batch-writer.js';
import { MAX_PACKET_BYTES, MAX_PACKET_ENTRIES } from '../limits.js';

const FORMAT = 1;
const COUNT_OFFSET = 2;
const HEADER_BYTES = 8;
/** The initial size of the buffer, which is small because most packets have one command or response. */
const USUAL_BYTES = 512;
/** The shared writer is discarded if its buffer grows beyond this size. */
const KEPT_WRITER_BYTES = 64 * 1024;

/** The kinds of packets. A kind's index is its number on the wire, so new kinds must be appended. */
const PACKET_KINDS = [
  'commands',
  'answers',
  'forgotten-requests',
  'job-streams',
  'pushed-jobs',
  'push-answers',
  'jobs-available',
  'topology',
] as const;
export type PacketKind = (typeof PACKET_KINDS)[number];

export interface PacketEntry {
  readonly id: number;
  readonly flags: number;
}

/** All packets share this writer, because they are written one at a time. */
let sharedWriter = new BatchWriter(USUAL_BYTES);

/** Writes one item: `writeEntry`, then its content. `index` counts the items of its packet. */
type WriteItem<T> = (writer: BatchWriter, item: T, index: number) => void;

/**
 * Encodes the items into packets, in order.
 * @param refused is called for each item that cannot be encoded; the other items are still packed
 */
export function packetsOf<T>(
  kind: PacketKind,
  items: readonly T[],
  write: WriteItem<T>,
  refused: (item: T, error: unknown) => void,
): readonly Uint8Array[] {
  const packets: Uint8Array[] = [];
  const writer = sharedWriter;
  let next = 0;
  while (next < items.length) {
    begin(writer, kind);
    let count = 0;
    // The end of the last complete entry. Later bytes belong to an item that did not fit or could not be encoded.
    let length = writer.length;
    for (; next < items.length && count < MAX_PACKET_ENTRIES; next += 1) {
      const item = items[next] as T;
      try {
        write(writer, item, count);
      } catch (error) {
        refused(item, error);
        next += 1;
        break;
      }
      if (writer.length > MAX_PACKET_BYTES && count > 0) break;
      length = writer.length;
      count += 1;
    }
    writer.setByte(COUNT_OFFSET, count & 0xff);
    writer.setByte(COUNT_OFFSET + 1, count >>> 8);
    if (count > 0) packets.push(writer.bytes().slice(0, length));
    if (writer.length > KEPT_WRITER_BYTES) sharedWriter = new BatchWriter(USUAL_BYTES);
  }
  return packets;
}

function begin(writer: BatchWriter, kind: PacketKind): void {
  writer.reset();
  writer.writeByte(FORMAT);
  writer.writeByte(PACKET_KINDS.indexOf(kind));
  for (let offset = COUNT_OFFSET; offset < HEADER_BYTES; offset += 1) writer.writeByte(0);
}

export function writeEntry(writer: BatchWriter, id: number, flags = 0): void {
  for (let shift = 0; shift < 32; shift += 8) writer.writeByte((id >>> shift) & 0xff);
  writer.writeByte(flags);
}

export interface Packet {
  readonly kind: PacketKind;
  /** The number of entries. For each entry, call `readEntry` and then read the entry's content. */
  readonly count: number;
  readonly reader: BatchReader;
}

/**
 * Reads the header of a packet.
 * @throws DecodeError if the bytes are damaged, or a newer version wrote them
 */
export function readPacket(bytes: Uint8Array): Packet {
  const reader = new BatchReader(bytes);
  const format = reader.readByte();
  if (format !== FORMAT) throw reader.error(`Expected a packet of format ${FORMAT}, but was ${format}`);
  const kindNumber = reader.readByte();
  const kind = PACKET_KINDS[kindNumber];
  if (kind === undefined) {
    throw reader.error(`Expected a known kind of packet, but was ${kindNumber}: a newer version wrote it`);
  }
  const count = reader.readByte() | (reader.readByte() << 8);
  readUint32(reader); // Skips the checkpoint id, which is not used yet.
  return { kind, count, reader };
}

export function readEntry(reader: BatchReader): PacketEntry {
  return { id: readUint32(reader), flags: reader.readByte() };
}

/**
 * Reads a string and parses it as JSON.
 * @throws DecodeError
 */
export function readJson(reader: BatchReader): unknown {
  const text = reader.readString();
  try {
    return JSON.parse(text);
  } catch {
    throw reader.error('Expected JSON, but the text is none');
  }
}

function readUint32(reader: BatchReader): number {
  let value = 0;
  for (let shift = 0; shift < 32; shift += 8) value |= reader.readByte() << shift;
  return value >>> 0;
}
