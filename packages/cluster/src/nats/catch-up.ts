/**
 * Tracks whether the `nats-server` beside a broker has caught up with all logs. After a start without data, that takes a while.
 * Until then the server's vote does not count, so a log loses its majority if one more server fails.
 */
import type { Runtime } from '@grevy/protocol';
import { CATCH_UP_PAUSE_MS, WAITING_LINE_MS } from '../limits.js';
import type { SystemAccount } from './system-account.js';

export class CatchUp {
  /** Aborts the polling of the server; undefined before polling has begun. */
  #asking: AbortController | undefined;
  #isDone = false;
  #isClosed = false;

  /**
   * Creates a monitor of whether the NATS server has caught up with the cluster.
   * @param onWaiting is called periodically with the reason why the server has not caught up
   */
  constructor(
    private readonly server: Pick<SystemAccount, 'healthProblem'>,
    private readonly runtime: Runtime,
    private readonly onWaiting: (reason: string) => void,
  ) {}

  /**
   * Whether the NATS server has caught up with all logs at least once. It stays true if the server later falls behind, because a
   * separate monitor reports that.
   */
  get isDone(): boolean {
    return this.#isDone;
  }

  /** Starts polling the server. Call this once there are streams that the server could lack. */
  begin(): void {
    if (this.#asking !== undefined) return;
    this.#asking = new AbortController();
    void this.#ask(this.#asking.signal);
  }

  /**
   * Stops polling and forgets whether the server had caught up. It is called when the NATS server will run without streams until
   * the next `begin`.
   */
  forget(): void {
    this.#asking?.abort();
    this.#asking = undefined;
    this.#isDone = false;
  }

  /** Starts polling again after a restart of the server, which may have missed messages. */
  again(): void {
    if (this.#asking === undefined) return;
    this.forget();
    this.begin();
  }

  close(): void {
    this.#isClosed = true;
  }

  async #ask(forgotten: AbortSignal): Promise<void> {
    let lastLineMs = this.runtime.monotonicMs();
    while (!this.#isClosed) {
      const problem = await this.server.healthProblem().catch(String);
      if (forgotten.aborted) return;
      if (problem === undefined) {
        this.#isDone = true;
        return;
      }
      if (this.runtime.monotonicMs() - lastLineMs >= WAITING_LINE_MS) {
        lastLineMs = this.runtime.monotonicMs();
        this.onWaiting(`This broker has not caught up yet, so no other one should be stopped: ${problem}.`);
      }
      await new Promise<void>((resolve) => this.runtime.after(CATCH_UP_PAUSE_MS, resolve));
    }
  }
}
