/** Reads the batches that producers have compressed. The library knows only gzip, and sets no limit for it (ADR 210). */
import { promisify } from 'node:util';
import { createUnzip, createZstdDecompress, gzip } from 'node:zlib';
import kafkajs from 'kafkajs';
import { MAX_KAFKA_BATCH_BYTES } from './limits.js';

/**
 * The header of Snappy data from Kafka's Java client, which is followed by two version numbers and the blocks. librdkafka writes
 * one bare block instead.
 */
const SNAPPY_STREAM = Buffer.from('\x82SNAPPY\0', 'latin1');
const SNAPPY_HEADER_BYTES = 16;

/** The decompressed pieces of one batch. */
class Batch {
  readonly #pieces: Uint8Array[] = [];
  #bytes = 0;

  add(piece: Uint8Array): this {
    this.#bytes += piece.length;
    checkSize(this.#bytes);
    this.#pieces.push(piece);
    return this;
  }

  get content(): Buffer {
    return Buffer.concat(this.#pieces);
  }
}

function checkSize(bytes: number): void {
  if (bytes > MAX_KAFKA_BATCH_BYTES)
    throw new Error(`A batch has more than ${MAX_KAFKA_BATCH_BYTES} bytes (MAX_KAFKA_BATCH_BYTES)`);
}

async function batchOf(pieces: AsyncIterable<Buffer>): Promise<Buffer> {
  const batch = new Batch();
  for await (const piece of pieces) batch.add(piece);
  return batch.content;
}

export function decompressGzip(compressed: Buffer): Promise<Buffer> {
  return batchOf(createUnzip().end(compressed));
}

/**
 * Decompresses Snappy data. The libraries for Snappy and LZ4 have a native binary for each platform, so each is loaded only when
 * it is needed.
 */
export async function decompressSnappy(compressed: Buffer): Promise<Buffer> {
  const { uncompress } = await import('snappy');
  const batch = new Batch();
  for (const block of snappyBlocksOf(compressed)) {
    checkSize(announcedBytesOf(block));
    batch.add((await uncompress(block, { asBuffer: true })) as Buffer);
  }
  return batch.content;
}

function* snappyBlocksOf(compressed: Buffer): Generator<Buffer, void, void> {
  if (!compressed.subarray(0, SNAPPY_STREAM.length).equals(SNAPPY_STREAM)) return yield compressed;
  for (let start = SNAPPY_HEADER_BYTES; start < compressed.length;) {
    const end = start + 4 + compressed.readUInt32BE(start);
    yield compressed.subarray(start + 4, end);
    start = end;
  }
}

/** Returns the decompressed length that a Snappy block begins with, as a varint of up to five bytes. */
function announcedBytesOf(block: Buffer): number {
  return block
    .subarray(0, 5)
    .reduceRight((higher, byte) => (byte < 128 ? byte : byte - 128 + 128 * higher), 0);
}

export async function decompressLz4(compressed: Buffer): Promise<Buffer> {
  const { decompressFrame } = await import('lz4-napi');
  return new Batch().add(await decompressFrame(compressed)).content;
}

export function decompressZstd(compressed: Buffer): Promise<Buffer> {
  return batchOf(createZstdDecompress().end(compressed));
}

/**
 * Registers the codecs with the Kafka library, which has one table for the whole process. Grevy's producers do not compress, but
 * an application's own producers may.
 */
export function registerCodecs(): void {
  const { CompressionCodecs, CompressionTypes } = kafkajs;
  CompressionCodecs[CompressionTypes.GZIP] = () => ({
    compress: ({ buffer }: { readonly buffer: Buffer }) => promisify(gzip)(buffer),
    decompress: decompressGzip,
  });
  CompressionCodecs[CompressionTypes.Snappy] = () => ({ decompress: decompressSnappy });
  CompressionCodecs[CompressionTypes.LZ4] = () => ({ decompress: decompressLz4 });
  CompressionCodecs[CompressionTypes.ZSTD] = () => ({ decompress: decompressZstd });
}
