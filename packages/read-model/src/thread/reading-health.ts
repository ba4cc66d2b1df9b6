/** Tracks whether the read model can be read. After a failure, it probes for recovery by itself, even if no searches arrive. */
import type { Runtime, Timer } from '@grevy/protocol';
import { RETRY_PAUSE_MS } from '../limits.js';
import { ReadModelUnavailableError } from '../storage/open-database.js';

export class ReadingHealth {
  #failure: string | undefined;
  #timer: Timer | undefined;
  #isClosed = false;

  constructor(private readonly runtime: Runtime) {}

  get failure(): string | undefined {
    return this.#failure;
  }

  /**
   * Records a failure.
   * @param probe repeats the failed request, because other requests may succeed by reading other parts of the file
   */
  failed(error: ReadModelUnavailableError, probe: () => Promise<unknown>): void {
    if (this.#failure !== undefined) return;
    this.#failure = error.message;
    this.#probeLater(probe);
  }

  close(): void {
    this.#isClosed = true;
    this.#timer?.cancel();
  }

  #probeLater(probe: () => Promise<unknown>): void {
    if (!this.#isClosed) this.#timer = this.runtime.after(RETRY_PAUSE_MS, () => void this.#probe(probe));
  }

  async #probe(probe: () => Promise<unknown>): Promise<void> {
    const outcome = await probe().catch((error: unknown) => error);
    if (outcome instanceof ReadModelUnavailableError) this.#probeLater(probe);
    else this.#failure = undefined;
  }
}
