/**
 * Asks clients that reset every HTTP/2 stream to open a new connection, by a GOAWAY (RFC 9113 §6.8). grpc-js before 1.10, which
 * zeebe-node uses, is such a client. `node:http2` treats a burst of over 1,000 resets, or over 33 a second, as an attack
 * (CVE-2023-44487) and fails all open calls. A timely GOAWAY prevents that, because no resets are counted after it.
 */
import { type Http2Session, type IncomingHttpHeaders, type ServerHttp2Stream, constants } from 'node:http2';
import type { Runtime } from '@grevy/protocol';
import type { ConnectionSettings } from '../connection-settings.js';
import { MAX_CALLS_PER_CONNECTION, MAX_STREAM_RESETS, STREAM_RESETS_PER_SECOND } from '../limits.js';

const RESETS_EVERY_STREAM = /\bgrpc-node-js\/1\.\d\./;

/**
 * The highest possible stream id. A GOAWAY with this id tells the client that all calls which it has already sent will still be
 * served.
 */
const ANY_STREAM = 2 ** 31 - 1;

export class ConnectionHandover {
  /**
   * The client of each connection. All calls on a connection come from one client, so the first call's user agent identifies it.
   */
  readonly #clients = new WeakMap<Http2Session, ResettingClient | 'resets nothing'>();

  constructor(
    private readonly settings: ConnectionSettings,
    private readonly runtime: Runtime,
  ) {}

  /**
   * Must be called for every new HTTP/2 stream. If it returns a promise, the caller must keep the stream open and serve it only
   * when the promise resolves. The reason is that after a GOAWAY, `node:http2` stops reading as soon as no stream is open, and
   * would miss the calls that are still in transit.
   */
  begun(stream: ServerHttp2Stream, headers: IncomingHttpHeaders): Promise<void> | undefined {
    const { session } = stream;
    if (session === undefined) return undefined;
    let client = this.#clients.get(session);
    if (client === undefined) {
      const resets = RESETS_EVERY_STREAM.test(headers['user-agent'] ?? '');
      client = resets ? new ResettingClient(session, this.settings, this.runtime) : 'resets nothing';
      this.#clients.set(session, client);
    }
    return client === 'resets nothing' ? undefined : client.begun(stream);
  }
}

class ResettingClient {
  /**
   * How many more stream resets the client may send before `node:http2` would close the connection. Each open stream may still
   * use one of them.
   */
  #left = MAX_STREAM_RESETS;
  #countedAtMs: number;
  #open = 0;
  /** The number of calls that have arrived since the GOAWAY was sent. */
  #late = 0;
  /** Closes the session to further calls. Undefined until the GOAWAY is sent. */
  #leave: (() => void) | undefined;

  constructor(
    private readonly session: Http2Session,
    private readonly settings: ConnectionSettings,
    private readonly runtime: Runtime,
  ) {
    this.#countedAtMs = runtime.monotonicMs();
  }

  begun(stream: ServerHttp2Stream): Promise<void> | undefined {
    if (this.#leave !== undefined) {
      this.#late += 1;
      // A well-behaved client never has more calls in transit than the limit of concurrent calls per connection.
      if (this.#late > MAX_CALLS_PER_CONNECTION) this.#leave();
      return undefined;
    }
    this.#open += 1;
    stream.once('close', () => {
      this.#open -= 1;
      this.#refill();
      this.#left -= 1;
    });
    this.#refill();
    return this.#open > this.#left ? this.#askToLeave() : undefined;
  }

  #refill(): void {
    const nowMs = this.runtime.monotonicMs();
    const refilled = this.#left + ((nowMs - this.#countedAtMs) / 1_000) * STREAM_RESETS_PER_SECOND;
    this.#left = Math.min(refilled, MAX_STREAM_RESETS);
    this.#countedAtMs = nowMs;
  }

  /** Sends a GOAWAY and a ping, and resolves when no more new calls are in transit. */
  #askToLeave(): Promise<void> {
    const { session, settings, runtime } = this;
    return new Promise((resolve) => {
      const leave = (): void => {
        overdue.cancel();
        if (!session.destroyed) session.close();
        resolve();
      };
      this.#leave = leave;
      const overdue = runtime.after(settings.serverPingTimeoutMs, leave);
      session.once('close', leave);
      session.goaway(constants.NGHTTP2_NO_ERROR, ANY_STREAM);
      session.ping(leave);
    });
  }
}
