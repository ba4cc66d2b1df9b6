/**
 * Counts the jobs that a worker may still take. Its polls and its stream share this capacity.
 *
 * Invariant: active + reserved <= max + extra, unless `extra` has just been lowered. A poll reserves as many jobs as it requests.
 */
export class WorkerCapacity {
  /** The number of jobs that the worker may take in addition to `max`. */
  extra = 0;
  #active = 0;
  #reserved = 0;
  #waiters: (() => void)[] = [];

  constructor(
    readonly max: number,
    private readonly onActiveChanged: (active: number) => void,
  ) {}

  /** Jobs that the worker has, waiting or running. */
  get active(): number {
    return this.#active;
  }

  get free(): number {
    return Math.max(0, this.max + this.extra - this.#active - this.#reserved);
  }

  /**
   * Resolves after the next change of capacity. The caller can then check and `reserve` or `take` in the same tick without a
   * race.
   */
  changed(): Promise<void> {
    return new Promise((resolve) => this.#waiters.push(resolve));
  }

  /** Resolves all pending `changed` promises, even though the capacity has not changed. */
  wake(): void {
    const waiters = this.#waiters;
    this.#waiters = [];
    for (const waiter of waiters) waiter();
  }

  /** Reserves a share of the free capacity, rounded up, and returns the number of jobs. */
  reserve(share: number): number {
    const count = Math.ceil(this.free * share);
    this.#reserved += count;
    return count;
  }

  /**
   * Turns reserved capacity into active jobs. If the gateway has sent more jobs than were requested, all of them count as active.
   */
  takeReserved(count: number, reserved: number): void {
    this.#reserved -= Math.min(count, reserved);
    this.#add(count);
  }

  releaseReserved(count: number): void {
    this.#reserved -= count;
    this.wake();
  }

  take(): void {
    this.#add(1);
  }

  release(): void {
    this.#add(-1);
    this.wake();
  }

  #add(count: number): void {
    this.#active += count;
    this.onActiveChanged(this.#active);
  }
}
