/** Reads messages of a stream from any of its replicas. */
import type { StreamEntry } from '@grevy/log';
import type { Msg, NatsConnection } from '@nats-io/transport-node';
import { MAX_READ_ENTRIES, REQUEST_TIMEOUT_MS } from '../limits.js';

export interface ReadRequest {
  readonly stream: string;
  readonly subject: string;
  readonly from: number;
  readonly maxBytes: number;
}

/** The next messages of a subject, as many as one answer holds. */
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
    // The end of the batch, or the status that there is nothing.
    if (answer.data.length === 0) return;
    yield entryOf(answer);
  }
}

/** All messages of a subject that the replica has. */
export async function* readSubject(
  connection: NatsConnection,
  stream: string,
  subject: string,
  maxBytes: number,
): AsyncGenerator<StreamEntry> {
  let last = 0;
  for (let before = -1; before !== last;) {
    before = last;
    for await (const entry of readOnce(connection, { stream, subject, from: last + 1, maxBytes })) {
      last = entry.entry;
      yield entry;
    }
  }
}

/** A message that carries its place in the stream. */
export function entryOf({ data, headers }: Msg): StreamEntry {
  return { entry: Number(headers?.get('Nats-Sequence')), bytes: data };
}
