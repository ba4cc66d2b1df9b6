/** Reads the messages of a subject. Only a response ends a read: silence is an error. */
import { MAX_READ_ENTRIES, type StreamEntry } from '@grevy/log';
import type { Msg, NatsConnection } from '@nats-io/transport-node';
import { REQUEST_TIMEOUT_MS } from '../limits.js';
import { isNoMessage, isObject, type JsonObject, requestJetStream } from './jetstream-api.js';

export interface ReadRequest {
  readonly stream: string;
  readonly subject: string;
  readonly from: number;
  readonly maxBytes: number;
}

/**
 * Reads the next batch of a subject's messages from any replica. If the stream has several subjects and the read starts in its
 * middle, use `readNext` instead. This call would be slow there, because `nats-server` loads up to half of the stream to count
 * the subject's remaining messages.
 * @throws if the batch does not end in time; the messages that were yielded before are valid
 */
export async function* readOnce(
  connection: NatsConnection,
  { stream, subject, from, maxBytes }: ReadRequest,
): AsyncGenerator<StreamEntry> {
  const request = { seq: from, batch: MAX_READ_ENTRIES, max_bytes: maxBytes, next_by_subj: subject };
  const answers = await connection.requestMany(`$JS.API.DIRECT.GET.${stream}`, JSON.stringify(request), {
    strategy: 'sentinel',
    maxWait: REQUEST_TIMEOUT_MS,
  });
  for await (const answer of answers) {
    // An empty message is a status, which means the end of the batch or that there are no messages.
    if (answer.data.length === 0) return;
    yield entryOf(answer);
  }
  throw new Error(`Stream ${stream} has not completed a read in time.`);
}

/**
 * Returns the first message of a subject at or after a stream sequence. Any replica may supply a message that has exactly that
 * sequence. Any other result must come from the stream's leader, because a replica that is still catching up could lack messages.
 */
export async function readNext(
  connection: NatsConnection,
  { stream, subject, from }: Omit<ReadRequest, 'maxBytes'>,
  timeoutMs: number,
): Promise<StreamEntry | undefined> {
  const wanted = { seq: from, next_by_subj: subject };
  const direct = await connection
    .request(`$JS.API.DIRECT.GET.${stream}`, JSON.stringify(wanted), { timeout: timeoutMs })
    .then(entryOf, () => undefined);
  return direct?.entry === from ? direct : readFromLeader(connection, stream, wanted, timeoutMs);
}

/** Reads a message from the stream's leader. Returns undefined if the leader responds that there is no such message. */
export function readFromLeader(
  connection: NatsConnection,
  stream: string,
  wanted: JsonObject,
  timeoutMs?: number,
): Promise<StreamEntry | undefined> {
  return entryOfLeader(stream, requestJetStream(connection, `STREAM.MSG.GET.${stream}`, wanted, timeoutMs));
}

/** Converts the leader's response to `STREAM.MSG.GET` to an entry, or to undefined if there is no such message. */
export async function entryOfLeader(
  stream: string,
  response: Promise<JsonObject>,
): Promise<StreamEntry | undefined> {
  try {
    const { message } = await response;
    if (!isObject(message)) throw new Error(`Stream ${stream} did not respond with a message.`);
    // NATS leaves out the data of an empty message.
    const { seq, data = '' } = message;
    return { entry: Number(seq), bytes: Buffer.from(String(data), 'base64') };
  } catch (error) {
    if (isNoMessage(error)) return undefined;
    throw error;
  }
}

/** Converts a message to an entry, whose number is the stream sequence in the message's headers. */
export function entryOf({ data, headers }: Msg): StreamEntry {
  return { entry: Number(headers?.get('Nats-Sequence')), bytes: data };
}
