/**
 * Stores snapshots in a stream. A snapshot is a series of chunks, followed by an end message with their number and their hash.
 *
 *     <subject>.<position>.<writer>.chunk     512 KB each, with its number
 *     <subject>.<position>.<writer>.end       JSON: cursor, number of chunks, bytes, SHA-256
 *
 * When a single broker is converted into a cluster, its history is stored in the same way, at position 0 and with `history` in
 * place of `end`. The next snapshot deletes that copy, since other replicas can then fetch the history from its writer (ADR 163).
 *
 * Invariants:
 *  1. A snapshot is valid once it has its end message. That message is written only after all chunks were read back, so the log
 *     may be compacted up to any valid snapshot.
 *  2. Only snapshots with a lower position than a valid one are deleted, so concurrent writers never delete the newest one.
 */
import { createHash, randomBytes } from 'node:crypto';
import type { LogCursor, StreamEntry } from '@grevy/log';
import { invariant, type Runtime } from '@grevy/protocol';
import { sleep } from '@grevy/runtime';
import type { NatsConnection } from '@nats-io/transport-node';
import { despiteSilence } from '../jetstream/despite-silence.js';
import { isObject, readAnswer, requestJetStream } from '../jetstream/jetstream-api.js';
import { readFromLeader, readNext } from '../jetstream/read-subject.js';
import { StreamErasure } from '../jetstream/stream-erasure.js';
import {
  SNAPSHOT_CHUNK_BYTES,
  SNAPSHOT_CHUNKS_AT_ONCE,
  SNAPSHOT_READ_PAUSE_MS,
  SNAPSHOT_READINGS,
} from '../limits.js';
import { readChunks } from './read-chunks.js';
import { decodeSnapshotEnd, encodeSnapshotEnd, type SnapshotEnd } from './snapshot-end.js';
import type { SnapshotStore, StoredSnapshot } from './snapshot-store.js';

interface SnapshotName {
  readonly position: number;
  readonly writer: string;
}

/** The last token in the subject of a snapshot's end message. */
type Ending = 'end' | 'history';

export interface JetStreamSnapshotsOptions {
  readonly ending?: Ending | undefined;
  readonly isOnBrokerDisks?: boolean;
  /** Ends all transfers. */
  readonly closed?: AbortSignal;
}

export class JetStreamSnapshots implements SnapshotStore {
  readonly isOnBrokerDisks: boolean;
  readonly #ending: Ending;
  readonly #closed: AbortSignal | undefined;

  constructor(
    private readonly connection: NatsConnection,
    private readonly stream: string,
    private readonly subject: string,
    private readonly runtime: Runtime,
    { ending = 'end', isOnBrokerDisks = false, closed }: JetStreamSnapshotsOptions = {},
  ) {
    this.isOnBrokerDisks = isOnBrokerDisks;
    this.#ending = ending;
    this.#closed = closed;
  }

  /**
   * The object that erases this stream's purged messages from the disk. An erasure rewrites the messages that must survive it.
   * Here these are only the partition metadata, because the next snapshot replaces all other messages.
   */
  get erasure(): StreamErasure {
    return new StreamErasure(this.connection, this.stream, this.subject, `${this.subject}.note.>`);
  }

  async newest(): Promise<StoredSnapshot | undefined> {
    const ended = (await this.#subjects()).flatMap((subject) => nameOf(subject, this.#ending) ?? []);
    const newest = ended.sort((a, b) => b.position - a.position)[0];
    if (newest === undefined) return undefined;
    const wanted = { last_by_subj: this.#subjectOf(newest, this.#ending) };
    const message = await readFromLeader(this.connection, this.stream, wanted);
    if (message === undefined) throw new Error('The newest snapshot has just been replaced.');
    const end = decodeSnapshotEnd(message.bytes);
    return {
      id: `${newest.position}-${encodeURIComponent(newest.writer)}`,
      cursor: end.cursor,
      byteLength: end.byteLength,
      read: (received, stopped) => this.#read(newest, end, received, stopped),
    };
  }

  async write(cursor: LogCursor, bytes: AsyncIterable<Uint8Array>): Promise<void> {
    invariant(
      this.#ending === 'end' || cursor.position === 0,
      'A history must be at position 0, so that every snapshot supersedes it',
    );
    const name = { position: cursor.position, writer: randomBytes(8).toString('hex') };
    let end: SnapshotEnd;
    try {
      end = await this.#writeChunks(name, cursor, bytes);
      for await (const _chunk of this.#read(name, end));
    } catch (error) {
      // If this purge fails too, the next snapshot deletes the chunks.
      await this.#purge(this.#subjectOf(name, 'chunk')).catch(() => undefined);
      throw error;
    }
    // The end message completes the snapshot. If this request fails, the chunks are not deleted, because the message may have
    // been stored anyway.
    await this.#store(this.#subjectOf(name, this.#ending), encodeSnapshotEnd(end));
  }

  async deleteBefore(position: number): Promise<void> {
    const subjects = await this.#retrying((timeoutMs) => this.#subjects(timeoutMs));
    // The chunks are deleted last, so that no end message is left without its chunks.
    for (const part of ['end', 'history', 'chunk'] as const) {
      const older = subjects.filter((subject) => (nameOf(subject, part)?.position ?? Infinity) < position);
      // Each subject is purged in a request of its own, with retries. A purge can be slow, because NATS reads all chunks of the
      // snapshot before it responds.
      for (const subject of older) await this.#retrying((timeoutMs) => this.#purge(subject, timeoutMs));
    }
  }

  async #writeChunks(
    name: SnapshotName,
    cursor: LogCursor,
    bytes: AsyncIterable<Uint8Array>,
  ): Promise<SnapshotEnd> {
    const hash = createHash('sha256');
    const stopped = this.#untilClosedOr();
    const sending = new Set<Promise<void>>();
    let byteLength = 0;
    let chunks = 0;
    for await (const chunk of chunksOf(bytes)) {
      hash.update(chunk);
      byteLength += chunk.length;
      const numbered = Buffer.concat([numberBytes(chunks++), chunk]);
      // A failed request stays in the set, so that the next wait throws its error.
      const sent: Promise<void> = this.#store(this.#subjectOf(name, 'chunk'), numbered, stopped).then(
        () => void sending.delete(sent),
      );
      // This prevents an unhandled rejection if reading the bytes fails before the request is awaited.
      sent.catch(() => undefined);
      sending.add(sent);
      if (sending.size >= SNAPSHOT_CHUNKS_AT_ONCE) await Promise.race(sending);
    }
    await Promise.all(sending);
    return { cursor, chunks, byteLength, sha256: hash.digest('hex') };
  }

  #read(
    name: SnapshotName,
    end: SnapshotEnd,
    received?: AsyncIterable<Uint8Array>,
    stopped?: AbortSignal,
  ): AsyncIterable<Uint8Array> {
    const signal = this.#untilClosedOr(stopped);
    return readChunks(end, (from) => this.#nextChunk(name, from, signal), received);
  }

  async #nextChunk(name: SnapshotName, from: number, stopped: AbortSignal): Promise<StreamEntry> {
    const { connection, stream, runtime } = this;
    const request = { stream, subject: this.#subjectOf(name, 'chunk'), from };
    for (let reading = 1; ; reading++) {
      const chunk = await this.#retrying((timeoutMs) => readNext(connection, request, timeoutMs), stopped);
      if (chunk !== undefined) return chunk;
      if (reading === SNAPSHOT_READINGS)
        throw new Error(`The snapshot up to position ${name.position} is incomplete in stream ${stream}.`);
      await sleep(runtime, SNAPSHOT_READ_PAUSE_MS, stopped);
    }
  }

  /** Publishes a message with retries. If a response is lost, the message is stored twice. */
  #store(subject: string, bytes: Uint8Array, stopped?: AbortSignal): Promise<void> {
    return this.#retrying(async (timeout) => {
      readAnswer((await this.connection.request(subject, bytes, { timeout })).data);
    }, stopped);
  }

  #retrying<Result>(
    request: (timeoutMs: number) => Promise<Result>,
    stopped = this.#untilClosedOr(),
  ): Promise<Result> {
    return despiteSilence(this.runtime, stopped, request);
  }

  /**
   * Returns a new abort signal for one transfer. Transfers do not share a signal, because Node.js warns if one has more than ten
   * listeners.
   */
  #untilClosedOr(stopped?: AbortSignal): AbortSignal {
    return AbortSignal.any([this.#closed, stopped].filter((signal) => signal !== undefined));
  }

  async #purge(subject: string, timeoutMs?: number): Promise<void> {
    await requestJetStream(this.connection, `STREAM.PURGE.${this.stream}`, { filter: subject }, timeoutMs);
  }

  /** The subjects that have at least one message. */
  async #subjects(timeoutMs?: number): Promise<readonly string[]> {
    const { state } = await requestJetStream(
      this.connection,
      `STREAM.INFO.${this.stream}`,
      {
        subjects_filter: `${this.subject}.>`,
      },
      timeoutMs,
    );
    const subjects = isObject(state) ? state['subjects'] : undefined;
    return isObject(subjects) ? Object.keys(subjects) : [];
  }

  #subjectOf({ position, writer }: SnapshotName, part: 'chunk' | Ending): string {
    return `${this.subject}.${position}.${writer}.${part}`;
  }
}

function nameOf(subject: string, part: 'chunk' | Ending): SnapshotName | undefined {
  const [last, writer, position] = subject.split('.').reverse();
  return last === part && writer !== undefined ? { position: Number(position), writer } : undefined;
}

function numberBytes(number: number): Uint8Array {
  const bytes = Buffer.alloc(4);
  bytes.writeUInt32BE(number);
  return bytes;
}

/**
 * Splits the bytes into chunks. All chunks but the last have the full size, so that a reader can compute which chunk contains an
 * offset.
 */
async function* chunksOf(bytes: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  let pieces: Uint8Array[] = [];
  let length = 0;
  for await (const piece of bytes) {
    pieces.push(piece);
    length += piece.length;
    if (length < SNAPSHOT_CHUNK_BYTES) continue;
    let rest = length === piece.length ? piece : Buffer.concat(pieces);
    for (; rest.length >= SNAPSHOT_CHUNK_BYTES; rest = rest.subarray(SNAPSHOT_CHUNK_BYTES))
      yield rest.subarray(0, SNAPSHOT_CHUNK_BYTES);
    [pieces, length] = [[rest], rest.length];
  }
  if (length > 0) yield Buffer.concat(pieces);
}
