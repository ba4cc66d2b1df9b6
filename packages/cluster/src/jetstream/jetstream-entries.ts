/** The stream of a partition's log on NATS JetStream. Each entry is one message, whose sequence is the entry's number. */
import type { EntryStream, PublishOutcome, StreamEntry } from '@grevy/log';
import { messageOf } from '@grevy/protocol/message-of';
import { headers, type NatsConnection } from '@nats-io/transport-node';
import { REQUEST_TIMEOUT_MS, TRANSFER_REQUEST_TIMEOUT_MS } from '../limits.js';
import { jetStreamLimit } from '../nats/nats-limits.js';
import { LeaderRequests } from './leader-requests.js';
import { HeldAppends } from './held-appends.js';
import { entryOfLeader, readOnce } from './read-subject.js';
import {
  JetStreamError,
  type JsonObject,
  readAnswer,
  requestJetStream,
  WRONG_LAST_SEQUENCE,
} from './jetstream-api.js';
import { leadStreamHere } from './stream-leader.js';

export interface JetStreamEntriesOptions {
  readonly connection: NatsConnection;
  readonly stream: string;
  /** Where entries are published. */
  readonly subject: string;
  /** Called with the reason if an entry was rejected because of a NATS limit. The log retries by itself. */
  readonly onLimit: (message: string) => void;
}

export class JetStreamEntries implements EntryStream {
  readonly #requests: LeaderRequests;
  readonly #appends = new HeldAppends();

  constructor(private readonly options: JetStreamEntriesOptions) {
    this.#requests = new LeaderRequests(options.connection, options.stream);
  }

  /** Makes this connection's server the leader of the stream. See `leadStreamHere` for the errors. */
  leadHere(): Promise<void> {
    return leadStreamHere(this.options.connection, this.options.stream, this.#appends);
  }

  publish(bytes: Uint8Array, expectedLast: number, timeoutMs: number): Promise<PublishOutcome> {
    return this.#appends.pass(() => this.#publish(bytes, expectedLast, timeoutMs));
  }

  async #publish(bytes: Uint8Array, expectedLast: number, timeoutMs: number): Promise<PublishOutcome> {
    const { stream, subject, onLimit } = this.options;
    const expectation = headers();
    expectation.set('Nats-Expected-Last-Sequence', String(expectedLast));
    try {
      const answer = await this.#requests.send(subject, bytes, expectation, timeoutMs);
      return { kind: 'stored', entry: Number(readAnswer(answer)['seq']) };
    } catch (error) {
      if (error instanceof JetStreamError && jetStreamLimit(error.code) !== undefined) {
        onLimit(`NATS rejects writes to stream ${stream}: ${error.message}. Retrying until it accepts them.`);
      }
      return outcomeOf(error);
    }
  }

  async entryAt(entry: number): Promise<Uint8Array | undefined> {
    return (await this.#asLeaderHasIt({ seq: entry }))?.bytes;
  }

  firstEntry(from: number): Promise<StreamEntry | undefined> {
    return this.#asLeaderHasIt({ seq: from, next_by_subj: this.options.subject });
  }

  read(from: number, maxBytes: number): AsyncIterable<StreamEntry> {
    const { connection, stream, subject } = this.options;
    return readOnce(connection, { stream, subject, from, maxBytes });
  }

  async purgeBefore(entry: number): Promise<void> {
    const { connection, stream } = this.options;
    await requestJetStream(connection, `STREAM.PURGE.${stream}`, { seq: entry }, TRANSFER_REQUEST_TIMEOUT_MS);
  }

  #asLeaderHasIt(wanted: JsonObject): Promise<StreamEntry | undefined> {
    const { stream } = this.options;
    const subject = `$JS.API.STREAM.MSG.GET.${stream}`;
    const response = this.#requests.send(subject, JSON.stringify(wanted), undefined, REQUEST_TIMEOUT_MS);
    return entryOfLeader(stream, response.then(readAnswer));
  }
}

function outcomeOf(error: unknown): PublishOutcome {
  if (error instanceof JetStreamError && error.code === WRONG_LAST_SEQUENCE) {
    const last = Number(/(\d+)\s*$/.exec(error.message)?.[1]);
    if (Number.isSafeInteger(last)) return { kind: 'mismatch', last };
  }
  return { kind: 'unknown', why: messageOf(error) };
}
