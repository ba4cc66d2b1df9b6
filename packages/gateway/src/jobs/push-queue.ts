/**
 * Gives each pushed job to one of the clients that share a stream. A burst of jobs can fill the buffers of all clients before any
 * client has had time to read. The remaining jobs then wait here briefly, instead of being yielded back to the broker (ADR 28).
 * Invariant: jobs are assigned in the order of their arrival, each exactly once.
 */
import type { Runtime } from '@grevy/protocol';
import { PUSH_QUEUE_CHECK_MS } from '../limits.js';
import type { StreamedClient } from './streamed-client.js';

export interface QueuedPush {
  /** The monotonic time at which the job stops waiting for a client. */
  readonly deadlineMs: number;
  /** Sends the job to the chosen client, and must do so synchronously. It gets undefined if no client takes the job. */
  readonly assign: (client: StreamedClient | undefined) => void;
}

export class PushQueue {
  readonly #waiting = new Set<QueuedPush>();
  #isCheckPlanned = false;

  /**
   * Creates the queue of a job stream.
   * @param clients the stream's current clients; the caller keeps this list up to date
   */
  constructor(
    private readonly clients: readonly StreamedClient[],
    private readonly runtime: Runtime,
  ) {}

  add(push: QueuedPush): void {
    this.#waiting.add(push);
    this.drain();
  }

  /** Assigns waiting jobs to clients. Call it when a client may have buffer space again, or when all clients have left. */
  drain(): void {
    for (const push of this.#waiting) {
      const client = anyTaking(this.clients, this.runtime.random());
      if (client === undefined && this.#mayWait(push)) return this.#checkLater();
      this.#waiting.delete(push);
      push.assign(client);
    }
  }

  #mayWait({ deadlineMs }: QueuedPush): boolean {
    return this.runtime.monotonicMs() < deadlineMs && this.clients.some((client) => client.mayTakeJobsSoon);
  }

  /**
   * Schedules another `drain`. Normally each finished delivery drains the queue, but none finishes if the clients have stopped
   * reading.
   */
  #checkLater(): void {
    if (this.#isCheckPlanned) return;
    this.#isCheckPlanned = true;
    this.runtime.after(PUSH_QUEUE_CHECK_MS, () => {
      this.#isCheckPlanned = false;
      this.drain();
    });
  }
}

/**
 * Returns a client that can take a job now, preferring one that keeps up with its jobs, or undefined.
 * @param random a number in [0, 1) that selects the client at which the search starts
 */
function anyTaking(clients: readonly StreamedClient[], random: number): StreamedClient | undefined {
  const first = Math.floor(random * clients.length);
  let behind: StreamedClient | undefined;
  for (let step = 0; step < clients.length; step++) {
    const client = clients[(first + step) % clients.length];
    if (client?.takesJobs !== true) continue;
    if (client.unreported?.isBehind !== true) return client;
    behind ??= client;
  }
  return behind;
}
