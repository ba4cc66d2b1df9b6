import type { ResponseReceiver } from '@grevy/http2';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { Http2Connection } from '../../src/grpc/http2-connection.js';
import { LiveConnection } from '../../src/grpc/live-connection.js';
import { KEEP_ALIVE_TIMEOUT_MS } from '../../src/limits.js';

const KEEP_ALIVE_MS = 45_000;
const NOBODY: ResponseReceiver = {
  headers: () => undefined,
  data: () => undefined,
  trailers: () => undefined,
  ended: () => undefined,
};

/** Remembers what is asked of it, and answers pings when the test does. */
class RecordedConnection implements Http2Connection {
  readonly isOpen = true;
  readonly asked: string[] = [];
  answerPing: () => void = () => undefined;

  request(): { cancel(): void; pause(): void; resume(): void } {
    return { cancel: () => undefined, pause: () => undefined, resume: () => undefined };
  }

  ping(onAnswer: () => void): void {
    this.asked.push('ping');
    this.answerPing = onAnswer;
  }

  hold(isHeld: boolean): void {
    this.asked.push(isHeld ? 'hold' : 'release');
  }

  close(): void {
    this.asked.push('close');
  }

  destroy(): void {
    this.asked.push('destroy');
  }
}

let connection: RecordedConnection;
let live: LiveConnection;
beforeEach(() => {
  vi.useFakeTimers();
  connection = new RecordedConnection();
  live = new LiveConnection(connection, KEEP_ALIVE_MS);
});
afterEach(() => {
  vi.useRealTimers();
});

it('a silent connection with a call is pinged, and ended when it does not answer', () => {
  live.request({}, Buffer.alloc(0), NOBODY);
  vi.advanceTimersByTime(KEEP_ALIVE_MS);
  expect(connection.asked).toEqual(['hold', 'ping']);
  connection.answerPing();
  vi.advanceTimersByTime(KEEP_ALIVE_MS);
  expect(connection.asked).toEqual(['hold', 'ping', 'ping']);
  vi.advanceTimersByTime(KEEP_ALIVE_TIMEOUT_MS);
  expect(connection.asked).toEqual(['hold', 'ping', 'ping', 'destroy']);
});

it('a connection over which something came lately is not pinged', () => {
  live.request({}, Buffer.alloc(0), NOBODY);
  vi.advanceTimersByTime(KEEP_ALIVE_MS - 1_000);
  live.heard();
  vi.advanceTimersByTime(KEEP_ALIVE_MS - 1);
  expect(connection.asked).toEqual(['hold']);
});

it('a connection without calls is left alone, and does not keep the process alive', () => {
  live.request({}, Buffer.alloc(0), NOBODY);
  live.callEnded();
  vi.advanceTimersByTime(10 * KEEP_ALIVE_MS);
  expect(connection.asked).toEqual(['hold', 'release']);
});

it('a connection that was silent for long is pinged with the next call', () => {
  vi.advanceTimersByTime(KEEP_ALIVE_MS);
  live.request({}, Buffer.alloc(0), NOBODY);
  live.callEnded();
  live.request({}, Buffer.alloc(0), NOBODY);
  expect(connection.asked).toEqual(['hold', 'ping', 'release', 'hold']);
});
