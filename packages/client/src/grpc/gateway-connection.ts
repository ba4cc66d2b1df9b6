/**
 * The way to one gateway: one connection at a time, made when a call needs it and again when it was lost.
 *
 * Attempts follow each other after pauses that grow. Calls that come meanwhile wait for the next one, and fail with it.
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
  /** Makes a connection, or rejects with what prevented it. */
  readonly connect: () => Promise<Http2Connection>;
  /** Nobody has answered for a while, and it goes on trying. Called once until somebody does. */
  readonly onNoAnswer: (cause: string) => void;
}

export class GatewayConnection {
  #current: LiveConnection | undefined;
  #next: Promise<LiveConnection> | undefined;
  #pauseMs = 0;
  /** When the first attempt of those that failed in a row began. */
  #silentSinceMs: number | undefined;
  #isNoticeGiven = false;

  constructor(private readonly settings: ConnectionSettings) {}

  /** The connection, if there is one that takes calls. */
  get current(): LiveConnection | undefined {
    return this.#current?.isOpen === true ? this.#current : undefined;
  }

  /** @throws Error that says what kept the connection from being made */
  opened(): Promise<LiveConnection> {
    this.#next ??= this.#open().finally(() => (this.#next = undefined));
    return this.#next;
  }

  /** Calls that have begun end as they would, those that wait for a connection too. */
  close(): void {
    this.#current?.close();
    this.#next?.then(
      // After the calls that waited for it have been sent.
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
