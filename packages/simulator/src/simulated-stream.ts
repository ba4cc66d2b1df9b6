/**
 * A replicated stream with its faults, as NATS JetStream shows them:
 *
 *  - messages take any time, in order for each connection; requests, answers and announcements may get lost;
 *  - the leader orders entries before a majority has them: an election keeps some of those, confirmed to nobody, and drops
 *    the rest;
 *  - there is no leader for a while, and a new one does not know its last entries at first;
 *  - replicas that answer reads may be behind.
 *
 * Invariant: what was confirmed stays, until `loseEnd` breaks the promise.
 */
import type { LogSize } from '@grevy/cluster';
import type { EntryStream, PublishOutcome, StreamEntry } from '@grevy/log';
import type { Runtime } from '@grevy/protocol';
import { SimulatedProcess } from './simulated-process.js';

export interface StreamFaults {
  /** Longest time that a message takes on its way; 0 keeps everything in its order. */
  readonly maxDelayMs: number;
  /** Shares of messages that get lost, from 0 to 1. */
  readonly lostRequests: number;
  readonly lostAnswers: number;
  readonly lostAnnouncements: number;
  /** Entries that a replica may be behind when it answers a read. */
  readonly mostBehind: number;
  /** Oldest entries that a replica may lack when it answers a read: it was empty, and gets them little by little. */
  readonly mostMissing?: number;
}

export const NO_FAULTS: StreamFaults = {
  maxDelayMs: 1,
  lostRequests: 0,
  lostAnswers: 0,
  lostAnnouncements: 0,
  mostBehind: 0,
};

interface Proposal {
  readonly bytes: Uint8Array;
  readonly confirm: (entry: number) => void;
}

export class SimulatedStream {
  faults: StreamFaults;
  /** Longest time that messages take which are not those of `faults`, by process. */
  readonly delaysMs = new WeakMap<Runtime, number>();
  /** The processes whose appends and probes get lost. */
  readonly unreachableFrom = new Set<Runtime>();
  /** The broker on whose machine the stream is led. */
  leaderId = 0;
  #first = 1;
  #entries: Uint8Array[] = [];
  /** Ordered by the leader, and not yet on a majority. */
  #proposals: Proposal[] = [];
  /** Each sync takes up to so much longer, by chance. */
  syncJitterMs = 0;
  /** Counts elections: what an earlier leader was about to do does not happen. */
  #term = 0;
  #hasLeader = true;
  /** Entries at the end that a new leader does not know yet. */
  #unapplied = 0;
  readonly #listeners = new Set<(entry: StreamEntry) => void>();

  constructor(
    private readonly runtime: Runtime,
    faults: StreamFaults = NO_FAULTS,
    /** The latency of each machine's disk, by node id. Every commit waits for that of the leader. */
    private readonly syncMs: ReadonlyMap<number, number> = new Map(),
  ) {
    this.faults = faults;
  }

  /** The last entry that a majority has. */
  get last(): number {
    return this.#first + this.#entries.length - 1;
  }

  get size(): LogSize {
    const bytes = this.#entries.reduce((sum, { length }) => sum + length, 0);
    return { bytes, firstEntry: this.#first, lastEntry: this.last };
  }

  /** A connection of a process: what comes back waits while the process hangs. */
  connect(process: Runtime): SimulatedConnection {
    return new SimulatedConnection(this, this.runtime, process);
  }

  respondsTo(process: Runtime): boolean {
    return this.#hasLeader && !this.unreachableFrom.has(process);
  }

  /** The leader is gone. The next one is there after so long, and knows the last entries after as long again. */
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

  /** Drops confirmed entries, as disks do that did not sync. */
  loseEnd(count: number): void {
    this.#entries.splice(Math.max(0, this.#entries.length - count));
  }

  /** A request reaches the leader. `answer` is called at most once, and not at all when the leader is lost meanwhile. */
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

  /** As the leader has it. */
  entryAt(entry: number): Uint8Array | undefined {
    if (!this.#hasLeader) throw new Error('The stream has no leader.');
    return entry > this.last - this.#unapplied ? undefined : this.#entries[entry - this.#first];
  }

  /** The oldest one, as the leader has it. */
  firstEntry(): StreamEntry | undefined {
    const bytes = this.entryAt(this.#first);
    return bytes && { entry: this.#first, bytes };
  }

  /** The entries from one on, up to so many bytes, that a replica has which lacks so many of the newest, and of the oldest. */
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

  onEntry(listener: (entry: StreamEntry) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  #commitOldest(): void {
    const proposal = this.#proposals.shift();
    if (proposal === undefined) return;
    this.#store(proposal.bytes);
    proposal.confirm(this.last);
  }

  #store(bytes: Uint8Array): void {
    this.#entries.push(bytes);
    for (const listener of this.#listeners) listener({ entry: this.last, bytes });
  }
}

/** What one process has of the stream. */
export class SimulatedConnection implements EntryStream {
  /** When the last message in each direction arrives: later ones do not overtake it. */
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

  firstEntry(): Promise<StreamEntry | undefined> {
    return this.#ask(() => this.stream.firstEntry());
  }

  async *read(from: number, maxBytes: number): AsyncGenerator<StreamEntry> {
    const entries = await new Promise<readonly StreamEntry[]>((resolve) => {
      this.#request(() => {
        const behind = Math.floor(this.outside.random() * (this.stream.faults.mostBehind + 1));
        const found = this.stream.entriesFrom(from, maxBytes, behind, this.#missing());
        this.#answer(() => resolve(found));
      });
    });
    yield* entries;
  }

  onTail(listener: (entry: StreamEntry) => void): () => void {
    const stop = this.stream.onEntry((entry) => {
      if (this.process instanceof SimulatedProcess && this.process.isKilled) {
        stop();
        return;
      }
      if (this.outside.random() >= this.stream.faults.lostAnnouncements) this.#answer(() => listener(entry));
    });
    return stop;
  }

  async purgeBefore(entry: number): Promise<void> {
    this.stream.purgeBefore(entry);
  }

  /** The connection breaks: what waits for an answer gets none. What is on its way arrives all the same. */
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
