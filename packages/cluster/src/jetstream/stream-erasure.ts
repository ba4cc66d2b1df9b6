/**
 * Makes `nats-server` delete the block files that still contain purged messages (ADR 278). The server keeps a block while it
 * appends to it, or while half of it is in use. So a pass fills the current block with filler messages and writes a marker, the
 * seal. It then publishes all older messages again and purges their originals, which empties the old blocks.
 * Invariant: a message is purged only by its own subject, and only after it was copied or superseded. Purging a range would also
 * delete messages that a damaged leader of the stream has skipped, and that the other replicas still have.
 */
import { randomBytes } from 'node:crypto';
import type { Pace } from '@grevy/runtime';
import { headers, type MsgHdrs, type NatsConnection } from '@nats-io/transport-node';
import {
  MOVED_MESSAGES_AT_ONCE,
  SNAPSHOT_CHUNK_BYTES,
  STREAM_BLOCK_BYTES,
  TRANSFER_REQUEST_TIMEOUT_MS,
} from '../limits.js';
import {
  isNoMessage,
  JetStreamError,
  type JsonObject,
  objectOf,
  readAnswer,
  requestJetStream,
  WRONG_LAST_SEQUENCE,
} from './jetstream-api.js';

interface StoredMessage {
  readonly subject: string;
  readonly sequence: number;
  readonly bytes: Buffer;
}

interface UnmovedRange {
  from: number;
  /** The first sequence after the range. */
  readonly end: number;
}

export class StreamErasure {
  /**
   * Creates the erasure for one stream.
   * @param movable matches the subjects whose messages are republished; only the last message of each subject is kept
   */
  constructor(
    private readonly connection: NatsConnection,
    private readonly stream: string,
    private readonly subject: string,
    private readonly movable = `${subject}.>`,
  ) {}

  /**
   * Returns whether the stream's files on disk are free of purged messages. That is the case if no message was ever purged, or
   * none since the last completed erasure began.
   */
  async isClean(): Promise<boolean> {
    const state = objectOf((await this.#request('INFO', {}))['state']);
    const absent = Number(state['last_seq']) - Number(state['messages']);
    if (absent === 0) return true;
    const seal = await this.#next(`${this.subject}.erasure.seal`, 1);
    if (seal === undefined || seal.sequence !== state['first_seq']) return false;
    // The seal is a marker message that must be the first in a new block file. Its body is the sequence number that it was meant
    // to get. If its real number differs, another message was published in between. That message may be in the seal's block file,
    // and so may still be on disk.
    return absent === seal.sequence - 1 && seal.bytes.toString() === String(seal.sequence);
  }

  /**
   * Fills the stream's current block file with filler messages, and then writes a marker message, the seal, into a new block.
   * @returns the sequence number of the seal, whose block has no message from before this call
   */
  async seal(): Promise<number> {
    const own = `${this.subject}.erasure`;
    await this.#request('PURGE', { filter: `${own}.*` });
    const count = STREAM_BLOCK_BYTES / SNAPSHOT_CHUNK_BYTES;
    const pad = () => this.#publish(`${own}.padding`, randomBytes(SNAPSHOT_CHUNK_BYTES));
    const first = await pad();
    for (let written = 1; written < count; written++) await pad();
    const seal = await this.#publish(`${own}.seal`, Buffer.from(String(first + count)));
    await this.#request('PURGE', { filter: `${own}.padding` });
    return seal;
  }

  /**
   * Moves each message that precedes the marker message `seal` to the end of the stream, by republishing it and purging the
   * original. Only a few are moved at a time, so this needs little extra disk space. It is safe to call again after a failure.
   */
  async moveBehind(seal: number, pace?: Pace): Promise<void> {
    const first = (await this.#next(this.movable, 1))?.sequence ?? seal;
    // Messages must be looked up one after the other, each starting from the previous one's sequence number. To move several at
    // once, the sequence numbers are split into ranges that are processed concurrently.
    const length = Math.ceil((seal - first) / MOVED_MESSAGES_AT_ONCE);
    const ranges = new Set<UnmovedRange>();
    for (let from = first; from < seal; from += length)
      ranges.add({ from, end: Math.min(from + length, seal) });

    for (let atOnce = 1; ranges.size > 0;) {
      const moves = [...ranges].slice(0, atOnce).map(async (range) => {
        const message = await this.#next(this.movable, range.from);
        if (message !== undefined && message.sequence < range.end) await this.#move(message);
        range.from = (message?.sequence ?? Infinity) + 1;
        if (range.from >= range.end) ranges.delete(range);
        return message?.bytes.length ?? 0;
      });
      const bytes = (await Promise.all(moves)).reduce((sum, each) => sum + each, 0);
      // Large messages are moved fewer at a time, because they share the connection with the appends to the log.
      atOnce = bytes > SNAPSHOT_CHUNK_BYTES ? Math.ceil(moves.length / 2) : moves.length + 1;
      await pace?.({ requests: 3 * moves.length, copiedBytes: 2 * bytes });
    }
  }

  async #move({ subject, sequence, bytes }: StoredMessage): Promise<void> {
    const ifUnchanged = headers();
    ifUnchanged.set('Nats-Expected-Last-Subject-Sequence', String(sequence));
    await this.#publish(subject, bytes, ifUnchanged).catch(async (error: unknown) => {
      const isOutdated = error instanceof JetStreamError && error.code === WRONG_LAST_SEQUENCE;
      // The message is republished only if it is still the last one on its subject. If a newer message has superseded it, the
      // failure is ignored, because no copy is needed. If it was purged meanwhile, the error is thrown, and the next attempt no
      // longer finds the message.
      if (!isOutdated || (await this.#next(subject, sequence + 1)) === undefined) throw error;
    });
    await this.#request('PURGE', { filter: subject, seq: sequence + 1 });
  }

  async #next(filter: string, from: number): Promise<StoredMessage | undefined> {
    try {
      const { message } = await this.#request('MSG.GET', { seq: from, next_by_subj: filter });
      const { subject, seq, data } = objectOf(message);
      const bytes = Buffer.from(typeof data === 'string' ? data : '', 'base64');
      return { subject: String(subject), sequence: Number(seq), bytes };
    } catch (error) {
      if (isNoMessage(error)) return undefined;
      throw error;
    }
  }

  async #publish(subject: string, bytes: Uint8Array, conditions?: MsgHdrs): Promise<number> {
    const options = { ...(conditions && { headers: conditions }), timeout: TRANSFER_REQUEST_TIMEOUT_MS };
    return Number(readAnswer((await this.connection.request(subject, bytes, options)).data)['seq']);
  }

  #request(operation: string, body: JsonObject): Promise<JsonObject> {
    return requestJetStream(
      this.connection,
      `STREAM.${operation}.${this.stream}`,
      body,
      TRANSFER_REQUEST_TIMEOUT_MS,
    );
  }
}
