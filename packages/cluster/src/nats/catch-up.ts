/**
 * Whether the `nats-server` beside a broker has everything that the others have of the logs. After a start without data it
 * takes a while; until then its vote does not count, and a log has no majority when one more server is lost.
 */
import type { Runtime } from '@grevy/protocol';
import { CATCH_UP_PAUSE_MS, WAITING_LINE_MS } from '../limits.js';
import type { SystemAccount } from './system-account.js';

export class CatchUp {
  /** Stops handling requests; undefined before they have begun. */
  #asking: AbortController | undefined;
  #isDone = false;
  #isClosed = false;

  /** @param onWaiting is called now and then with what is missing */
  constructor(
    private readonly server: Pick<SystemAccount, 'healthProblem'>,
    private readonly runtime: Runtime,
    private readonly onWaiting: (reason: string) => void,
  ) {}

  /** Stays true: a server that falls behind later is watched by its cluster, and a restart would not help it. */
  get isDone(): boolean {
    return this.#isDone;
  }

  /** Begins to ask, once there are streams that it could lack. */
  begin(): void {
    if (this.#asking !== undefined) return;
    this.#asking = new AbortController();
    void this.#ask(this.#asking.signal);
  }

  /** The server keeps no streams until the next `begin`. */
  forget(): void {
    this.#asking?.abort();
    this.#asking = undefined;
    this.#isDone = false;
  }

  /** The server has been restarted, and may have missed something. */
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
