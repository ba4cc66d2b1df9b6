/**
 * Packets of a remote bus: what one side has to tell the other in one turn of its loop, one packet for each kind of news.
 *
 * `u8` format, `u8` kind, `u16` number of entries, `u32` id of the newest checkpoint that the sender knows (0: none); then
 * for each entry `u32` id, `u8` flags and its content. All entries share one dictionary, as the records of a batch do.
 * Numbers are little-endian.
 *
 * Invariant: a packet has at most `MAX_PACKET_BYTES`, unless its only entry is larger.
 */
import { BatchReader } from '../codec/batch-reader.js';
import { BatchWriter } from '../codec/batch-writer.js';
import { MAX_PACKET_BYTES, MAX_PACKET_ENTRIES } from '../limits.js';

const FORMAT = 1;
const COUNT_OFFSET = 2;
const HEADER_BYTES = 8;
/** Most packets have one command or answer. */
const USUAL_BYTES = 512;
/** A larger buffer is not kept for the next packets. */
const KEPT_WRITER_BYTES = 64 * 1024;

/** By their number on the wire: only append. */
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

/** One for all packets, which are written one after the other. */
let sharedWriter = new BatchWriter(USUAL_BYTES);

/** Writes one item: `writeEntry`, then its content. `index` counts the items of its packet. */
type WriteItem<T> = (writer: BatchWriter, item: T, index: number) => void;

/**
 * Packs items, in order.
 * @param refused is told of items that cannot be written; the others are packed all the same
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
    // What comes behind these bytes does not fit, or could not be written.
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
  /** For `readEntry`, as many times as there are entries; after each, its content is to be read. */
  readonly count: number;
  readonly reader: BatchReader;
}

/** @throws DecodeError when the bytes are damaged, or of a newer version */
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
  readUint32(reader); // the checkpoint: nobody takes any yet
  return { kind, count, reader };
}

export function readEntry(reader: BatchReader): PacketEntry {
  return { id: readUint32(reader), flags: reader.readByte() };
}

/** What `JSON.stringify` wrote as one text. @throws DecodeError */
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
