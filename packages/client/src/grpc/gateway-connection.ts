/**
 * Manages the single connection to a gateway, which is opened on demand and reopened after it is lost.
 *
 * Connection attempts back off exponentially. Calls wait for the next attempt, and fail if that attempt fails.
 */
import { messageOf } from '@grevy/protocol/message-of';
import { sleep } from '@grevy/runtime/sleep';
import {
  MAX_RECONNECT_DELAY_MS,
  MIN_RECONNECT_DELAY_MS,
  NO_ANSWER_NOTICE_MS,
  RECONNECT_FACTOR,
  RECONNECT_JITTER,
} from '../limits.js';
import { PLATFORM_RUNTIME } from '../platform-runtime.js';
import { LiveConnection } from './live-connection.js';
import type { Http2Connection } from './http2-connection.js';

export interface ConnectionSettings {
  readonly keepAliveMs: number;
  /** Opens a connection, or rejects with the reason for the failure. */
  readonly connect: () => Promise<Http2Connection>;
  /** Called once per outage, when connection attempts have been failing for a while. The attempts continue. */
  readonly onNoAnswer: (cause: string) => void;
}

export class GatewayConnection {
  #current: LiveConnection | undefined;
  #next: Promise<LiveConnection> | undefined;
  #pauseMs = 0;
  /** The start time of the first attempt in the current series of failed attempts. */
  #silentSinceMs: number | undefined;
  #isNoticeGiven = false;

  constructor(private readonly settings: ConnectionSettings) {}

  /** The connection, if there is one that takes calls. */
  get current(): LiveConnection | undefined {
    return this.#current?.isOpen === true ? this.#current : undefined;
  }

  /**
   * Resolves to an open connection.
   * @throws Error with the reason if the connection fails
   */
  opened(): Promise<LiveConnection> {
    this.#next ??= this.#open().finally(() => (this.#next = undefined));
    return this.#next;
  }

  /** Closes the connection gracefully. Calls in flight, and calls that wait for a connection, finish normally. */
  close(): void {
    this.#current?.close();
    this.#next?.then(
      // A connection that is still being opened is closed one tick after it is ready, so that the calls which were waiting for it
      // are sent first.
      (connection) => setImmediate(() => connection.close()),
      () => undefined,
    );
  }

  async #open(): Promise<LiveConnection> {
    if (this.#pauseMs > 0) await sleep(PLATFORM_RUNTIME, this.#pauseMs);
    const silentSinceMs = (this.#silentSinceMs ??= performance.now());
    const notice = setTimeout(() => this.#giveNotice('no response yet'), NO_ANSWER_NOTICE_MS).unref();
    try {
      this.#current = new LiveConnection(await this.settings.connect(), this.settings.keepAliveMs);
      this.#pauseMs = 0;
      this.#silentSinceMs = undefined;
      this.#isNoticeGiven = false;
      return this.#current;
    } catch (error) {
      const grownMs = Math.max(this.#pauseMs * RECONNECT_FACTOR, MIN_RECONNECT_DELAY_MS);
      const jitter = 1 + RECONNECT_JITTER * (2 * Math.random() - 1);
      this.#pauseMs = Math.min(grownMs, MAX_RECONNECT_DELAY_MS) * jitter;
      if (performance.now() - silentSinceMs >= NO_ANSWER_NOTICE_MS) {
        this.#giveNotice(messageOf(error));
      }
      throw error;
    } finally {
      clearTimeout(notice);
    }
  }

  #giveNotice(cause: string): void {
    if (this.#isNoticeGiven) return;
    this.#isNoticeGiven = true;
    this.settings.onNoAnswer(cause);
  }
}
