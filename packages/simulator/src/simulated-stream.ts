/**
 * Simulates a replicated NATS JetStream stream with its faults. Messages are delayed or lost, but stay in order on each
 * connection. An election keeps only some uncommitted entries, leaves the stream without a leader for a while, and the new leader
 * does not know its last entries at first. Replicas that serve reads may lag.
 * Invariant: a confirmed entry is never lost, unless `loseEnd` is called.
 */
import type { LogSize } from '@grevy/cluster';
import type { EntryStream, PublishOutcome, StreamEntry } from '@grevy/log';
import type { Runtime } from '@grevy/protocol';
import { sleep } from '@grevy/runtime';

export interface StreamFaults {
  /** The maximum delay of a message. With 0, all messages arrive in the order in which they were sent. */
  readonly maxDelayMs: number;
  /** Shares of messages that get lost, from 0 to 1. */
  readonly lostRequests: number;
  readonly lostAnswers: number;
  /** The maximum number of entries by which a replica lags when it serves a read. */
  readonly mostBehind: number;
  /** The maximum number of oldest entries that a replica lacks when it serves a read, as if it were still being refilled. */
  readonly mostMissing?: number;
  /** The share of reads that go to the replica of a lost machine, and fail after `READ_TIMEOUT_MS`. */
  readonly lostReads?: number;
}

const READ_TIMEOUT_MS = 1000;

export const NO_FAULTS: StreamFaults = {
  maxDelayMs: 1,
  lostRequests: 0,
  lostAnswers: 0,
  mostBehind: 0,
};

interface Proposal {
  readonly bytes: Uint8Array;
  readonly confirm: (entry: number) => void;
}

export class SimulatedStream {
  faults: StreamFaults;
  /** The maximum message delay for individual processes, which overrides `faults.maxDelayMs`. */
  readonly delaysMs = new WeakMap<Runtime, number>();
  /** The processes whose appends and probes get lost. */
  readonly unreachableFrom = new Set<Runtime>();
  /** The node ID of the broker whose machine has the stream's leader. */
  leaderId = 0;
  #first = 1;
  #entries: Uint8Array[] = [];
  /** The entries that the leader has ordered, but that are not on a majority yet. */
  #proposals: Proposal[] = [];
  /** The maximum random time that is added to each sync. */
  syncJitterMs = 0;
  /** The number of elections so far. The pending actions of an earlier term's leader are dropped. */
  #term = 0;
  #hasLeader = true;
  /** The number of committed entries at the end of the stream that a newly elected leader has not applied yet. */
  #unapplied = 0;
  readonly #waiting: (() => void)[] = [];

  constructor(
    private readonly runtime: Runtime,
    faults: StreamFaults = NO_FAULTS,
    /** The disk latency of each machine, by node ID. Every commit waits for the leader's disk. */
    private readonly syncMs: ReadonlyMap<number, number> = new Map(),
  ) {
    this.faults = faults;
  }

  /** The number of the last entry that a majority of the replicas has stored. */
  get last(): number {
    return this.#first + this.#entries.length - 1;
  }

  get size(): LogSize {
    const bytes = this.#entries.reduce((sum, { length }) => sum + length, 0);
    return { bytes, firstEntry: this.#first, lastEntry: this.last };
  }

  /** Connects a process to the stream. Responses to the process are held back while it hangs. */
  connect(process: Runtime): SimulatedConnection {
    return new SimulatedConnection(this, this.runtime, process);
  }

  respondsTo(process: Runtime): boolean {
    return this.#hasLeader && !this.unreachableFrom.has(process);
  }

  /**
   * Simulates the loss of the leader. A new leader is elected after `durationMs`. For another `durationMs`, it may not yet see
   * the last few entries of the stream.
   */
  elect(durationMs: number): void {
    this.#term += 1;
    const term = this.#term;
    this.#hasLeader = false;
    const kept = Math.floor(this.runtime.random() * (this.#proposals.length + 1));
    const survivors = this.#proposals.splice(0).slice(0, kept);
    this.runtime.after(durationMs, () => {
      if (term !== this.#term) return;
      for (const { bytes } of survivors) this.#store(bytes);
      this.#hasLeader = true;
      this.#unapplied = Math.min(this.#entries.length - 1, Math.floor(this.runtime.random() * 4));
      this.runtime.after(durationMs, () => {
        if (term === this.#term) this.#unapplied = 0;
      });
    });
  }

  /** Drops the last confirmed entries, as happens when disks lose unsynced writes. */
  loseEnd(count: number): void {
    this.#entries.splice(Math.max(0, this.#entries.length - count));
  }

  /** Handles an append at the leader. `answer` is called at most once, and not at all if the leader is lost meanwhile. */
  propose(bytes: Uint8Array, expectedLast: number, answer: (outcome: PublishOutcome) => void): void {
    if (!this.#hasLeader) {
      if (this.runtime.random() < 0.5) answer({ kind: 'unknown', why: 'no leader' });
      return;
    }
    const known = this.last - this.#unapplied;
    if (expectedLast !== this.last + this.#proposals.length || this.#unapplied > 0) {
      answer({ kind: 'mismatch', last: known });
      return;
    }
    this.#proposals.push({ bytes, confirm: (entry) => answer({ kind: 'stored', entry }) });
    const term = this.#term;
    const syncMs = this.syncMs.get(this.leaderId) ?? 0;
    this.runtime.after(syncMs + (this.syncJitterMs + this.faults.maxDelayMs) * this.runtime.random(), () => {
      if (term === this.#term) this.#commitOldest();
    });
  }

  /** Returns an entry as the leader sees it, or undefined if the leader does not have it. */
  entryAt(entry: number): Uint8Array | undefined {
    if (!this.#hasLeader) throw new Error('The stream has no leader.');
    return entry > this.last - this.#unapplied ? undefined : this.#entries[entry - this.#first];
  }

  /** Returns the oldest entry at or after `from` that the leader has. */
  firstEntry(from: number): StreamEntry | undefined {
    const entry = Math.max(from, this.#first);
    const bytes = this.entryAt(entry);
    return bytes && { entry, bytes };
  }

  /**
   * Returns about `maxBytes` of entries starting at `from`, as read from a replica that lacks the `behind` newest and the
   * `missing` oldest entries.
   */
  entriesFrom(from: number, maxBytes: number, behind: number, missing = 0): readonly StreamEntry[] {
    const found: StreamEntry[] = [];
    let byteLength = 0;
    for (let entry = Math.max(from, this.#first + missing); entry <= this.last - behind; entry += 1) {
      const bytes = this.#entries[entry - this.#first];
      if (bytes === undefined || byteLength >= maxBytes) break;
      found.push({ entry, bytes });
      byteLength += bytes.length;
    }
    return found;
  }

  purgeBefore(entry: number): void {
    const released = this.#entries.splice(0, Math.max(0, entry - this.#first));
    this.#first += released.length;
  }

  /** Resolves when the stream has an entry after this one. */
  async grownBeyond(entry: number): Promise<void> {
    if (this.last <= entry) await new Promise<void>((resolve) => this.#waiting.push(resolve));
  }

  #commitOldest(): void {
    const proposal = this.#proposals.shift();
    if (proposal === undefined) return;
    this.#store(proposal.bytes);
    proposal.confirm(this.last);
  }

  #store(bytes: Uint8Array): void {
    this.#entries.push(bytes);
    for (const resolve of this.#waiting.splice(0)) resolve();
  }
}

/** The connection of one process to a simulated stream. */
export class SimulatedConnection implements EntryStream {
  /** The arrival times of the last request and the last response, which later messages must not overtake. */
  #requestsUntilMs = 0;
  #answersUntilMs = 0;
  readonly #waiting = new Set<(outcome: PublishOutcome) => void>();

  constructor(
    private readonly stream: SimulatedStream,
    private readonly outside: Runtime,
    private readonly process: Runtime,
  ) {}

  publish(bytes: Uint8Array, expectedLast: number, timeoutMs: number): Promise<PublishOutcome> {
    return new Promise((resolve) => {
      const settle = (outcome: PublishOutcome) => {
        timer.cancel();
        this.#waiting.delete(settle);
        resolve(outcome);
      };
      const timer = this.process.after(timeoutMs, () => settle({ kind: 'unknown', why: 'no answer' }));
      this.#waiting.add(settle);
      const { lostRequests, lostAnswers } = this.stream.faults;
      if (this.outside.random() < lostRequests || this.stream.unreachableFrom.has(this.process)) return;
      this.#request(() => {
        this.stream.propose(bytes, expectedLast, (outcome) => {
          if (this.outside.random() >= lostAnswers) this.#answer(() => settle(outcome));
        });
      });
    });
  }

  entryAt(entry: number): Promise<Uint8Array | undefined> {
    return this.#ask(() => this.stream.entryAt(entry));
  }

  firstEntry(from: number): Promise<StreamEntry | undefined> {
    return this.#ask(() => this.stream.firstEntry(from));
  }

  async *read(from: number, maxBytes: number): AsyncGenerator<StreamEntry> {
    const { lostReads } = this.stream.faults;
    if (lostReads !== undefined && this.outside.random() < lostReads) {
      await sleep(this.process, READ_TIMEOUT_MS);
      throw new Error('The replica does not respond.');
    }
    const entries = await new Promise<readonly StreamEntry[]>((resolve) => {
      this.#request(() => {
        const behind = Math.floor(this.outside.random() * (this.stream.faults.mostBehind + 1));
        const found = this.stream.entriesFrom(from, maxBytes, behind, this.#missing());
        this.#answer(() => resolve(found));
      });
    });
    yield* entries;
  }

  async purgeBefore(entry: number): Promise<void> {
    this.stream.purgeBefore(entry);
  }

  /** Breaks the connection. Pending appends get an unknown outcome, but requests that are already in flight still arrive. */
  cut(): void {
    for (const settle of [...this.#waiting]) settle({ kind: 'unknown', why: 'the connection is lost' });
  }

  #missing(): number {
    const { mostMissing } = this.stream.faults;
    return mostMissing === undefined ? 0 : Math.floor(this.outside.random() * (mostMissing + 1));
  }

  #ask<Answer>(request: () => Answer): Promise<Answer> {
    return new Promise((resolve, reject) => {
      this.#request(() => {
        try {
          const answer = request();
          this.#answer(() => resolve(answer));
        } catch (error) {
          this.#answer(() => reject(error));
        }
      });
    });
  }

  #request(deliver: () => void): void {
    this.#requestsUntilMs = this.#arrivalMs(this.#requestsUntilMs);
    this.outside.after(this.#requestsUntilMs - this.outside.monotonicMs(), deliver);
  }

  #answer(deliver: () => void): void {
    this.#answersUntilMs = this.#arrivalMs(this.#answersUntilMs);
    this.process.after(this.#answersUntilMs - this.outside.monotonicMs(), deliver);
  }

  #arrivalMs(notBeforeMs: number): number {
    const { faults, delaysMs } = this.stream;
    const delayMs = (delaysMs.get(this.process) ?? faults.maxDelayMs) * this.outside.random();
    return Math.max(notBeforeMs, this.outside.monotonicMs() + delayMs);
  }
}
