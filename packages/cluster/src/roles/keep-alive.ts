/**
 * Keeps a broker in its cluster while one long command blocks its thread (ADR 35).
 * Invariants:
 * 1. Heartbeats are sent only when the engine reports progress, so a thread that hangs is still detected as failed.
 * 2. The blocked thread cannot receive heartbeats, so that time is not counted when deciding whether other brokers have failed.
 */
import type { Runtime, Timer } from '@grevy/protocol';
import { HEARTBEAT_MS, MAX_KEEP_ALIVE_MS } from '../limits.js';

export class KeepAlive {
  /**
   * The runtime that failure detectors should use. Its monotonic time and its timers stop while a long command blocks the thread,
   * so that other brokers are not taken for failed meanwhile.
   */
  readonly runtime: Runtime;
  #blockedMs = 0;
  /** The computation that is blocking the thread; undefined once the event loop has run again. */
  #computation: { readonly startedMs: number; lastSignMs: number } | undefined;

  /**
   * Creates the keep-alive for a broker's thread.
   * @param sendSignsOfLife sends the heartbeats. It must work synchronously, because the event loop is blocked when it is called.
   */
  constructor(
    private readonly platform: Runtime,
    private readonly sendSignsOfLife: () => void,
  ) {
    this.runtime = {
      now: () => platform.now(),
      monotonicMs: () => platform.monotonicMs() - this.#blockedMs,
      after: (delayMs, callback) => this.#after(delayMs, callback),
      defer: (callback) => platform.defer(callback),
      random: () => platform.random(),
    };
  }

  /** Called by the engine during a long command. Sends the heartbeats if they are due, for at most `MAX_KEEP_ALIVE_MS`. */
  readonly onProgress = (): void => {
    const nowMs = this.platform.monotonicMs();
    if (this.#computation === undefined) {
      this.#computation = { startedMs: nowMs, lastSignMs: nowMs };
      this.platform.defer(() => (this.#computation = undefined));
    }
    const { startedMs, lastSignMs } = this.#computation;
    if (nowMs - lastSignMs < HEARTBEAT_MS) return;
    this.#blockedMs += nowMs - lastSignMs;
    this.#computation.lastSignMs = nowMs;
    if (nowMs - startedMs <= MAX_KEEP_ALIVE_MS) this.sendSignsOfLife();
  };

  #after(delayMs: number, callback: () => void): Timer {
    const dueMs = this.runtime.monotonicMs() + delayMs;
    const blockedBeforeMs = this.#blockedMs;
    let timer = this.platform.after(delayMs, () => {
      const restMs = this.#blockedMs === blockedBeforeMs ? 0 : dueMs - this.runtime.monotonicMs();
      if (restMs > 0) timer = this.#after(restMs, callback);
      else callback();
    });
    return { cancel: () => timer.cancel() };
  }
}
