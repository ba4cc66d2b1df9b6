// Truncated, oversized and garbled copies of a valid input. `GREVY_SEED` picks others, and `GREVY_GARBLED_RUNS` more of them.
import { once } from 'node:events';
import { createServer } from 'node:net';
import * as fc from 'fast-check';
import { onTestFinished } from 'vitest';

const RUNS = Number(process.env['GREVY_GARBLED_RUNS'] ?? 36);
/** Delimiters of text formats, and extreme lengths of binary ones. */
const INSERTIONS = [...'\r\n"\\;=:,.%-[{<( ', '\r\n', '\0\0\0\0', '\x7f\xff\xff\xff', '\xff\xff\xff\xfb'];

/** Each copy differs from the valid input, but may be valid too. */
export function garbled(valid: Uint8Array | string, runs = RUNS): Promise<Buffer[]> {
  const bytes = Buffer.from(valid);
  const spliced = (at: number, removed: number, inserted: Uint8Array) =>
    Buffer.concat([bytes.subarray(0, at), inserted, bytes.subarray(at + removed)]);
  const offset = fc.noBias(fc.nat(bytes.length - 1));
  const insertion = fc.constantFrom(...INSERTIONS).map((text) => Buffer.from(text, 'latin1'));
  const noise = fc.oneof(insertion, fc.uint8Array({ minLength: 1, maxLength: 4 }));
  const slice = fc.tuple(offset, fc.nat(80)).map(([at, length]) => bytes.subarray(at, at + length + 1));
  const copies = fc.oneof(
    offset.map((at) => bytes.subarray(0, at)),
    fc.tuple(offset, noise).map(([at, other]) => spliced(at, other.length, other)),
    fc.tuple(offset, fc.nat(20), fc.oneof(noise, slice)).map((edit) => spliced(...edit)),
    fc
      .tuple(offset, fc.oneof(insertion, slice))
      .map(([at, fill]) => spliced(at, 0, Buffer.alloc(100_000, fill))),
  );
  return fc.sample(
    copies.filter((copy) => !copy.equals(bytes)),
    { numRuns: runs },
  );
}

/** The same for the value of an HTTP header. */
export async function garbledHeaders(valid: string): Promise<string[]> {
  return (await garbled(valid)).map((copy) =>
    copy.toString('latin1', 0, 8_000).replace(/[^!-~\x80-\xff]/g, '?'),
  );
}

/** Conversations that are valid up to a garbled last reply. */
export async function garbledConversations(
  replies: readonly (Buffer | string)[],
): Promise<(Buffer | string)[][]> {
  const conversations = await Promise.all(
    replies.map(async (reply, index) =>
      reply.length === 0
        ? []
        : (await garbled(reply, Math.ceil(RUNS / replies.length))).map((copy) => [
            ...replies.slice(0, index),
            copy,
          ]),
    ),
  );
  return conversations.flat();
}

/**
 * A TCP server on loopback. It greets with the first of its `replies`, sends the next one for each request, and hangs up with the last.
 * @param endsRequest whether a chunk completes a request
 */
export async function scriptedServer(endsRequest: (chunk: Buffer) => boolean = () => true) {
  const script = { port: 0, replies: [] as readonly (Buffer | string)[] };
  const server = createServer({ noDelay: true }, (socket) => {
    const replies = [...script.replies];
    const reply = () => (replies.length > 1 ? socket.write(replies.shift()) : socket.end(replies.shift()));
    socket.on('error', () => undefined).on('data', (chunk) => endsRequest(chunk) && reply());
    reply();
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  script.port = server.address().port;
  return script;
}
