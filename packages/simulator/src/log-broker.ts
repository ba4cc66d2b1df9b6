/**
 * A minimal broker that only follows and leads one log. It keeps trying to become the leader, to cause as many conflicts as
 * possible.
 */
import { LOG_START, LogError, StreamLog, type LogCursor, type LogWriter } from '@grevy/log';
import type { Runtime } from '@grevy/protocol';
import type { LogHistory } from './log-history.js';
import { SimulatedProcess } from './simulated-process.js';
import type { SimulatedConnection, SimulatedStream } from './simulated-stream.js';

const LEAD_TIMEOUT_MS = 1000;
const LONGEST_FOLLOWING_MS = 4000;
const MOST_APPENDS_AT_ONCE = 20;

export interface LogBrokerOptions {
  readonly nodeId: number;
  /** A number that distinguishes this start of the broker from its other starts. */
  readonly start: number;
  readonly stream: SimulatedStream;
  readonly runtime: Runtime;
  readonly history: LogHistory;
  /** The cursor of the broker's checkpoint, from which it starts to read. */
  readonly cursor?: LogCursor;
}

export class LogBroker {
  readonly process: SimulatedProcess;
  readonly connection: SimulatedConnection;
  readonly log: StreamLog;
  /** The cursor after the last batch that the broker has read. */
  cursor: LogCursor;
  readonly #options: LogBrokerOptions;
  #appended = 0;

  constructor(options: LogBrokerOptions) {
    this.#options = options;
    this.process = new SimulatedProcess(options.runtime);
    this.connection = options.stream.connect(this.process);
    this.log = new StreamLog({ partitionId: 1, stream: this.connection, runtime: this.process });
    this.cursor = options.cursor ?? LOG_START;
  }

  get #member(): string {
    return `${this.#options.nodeId}/${this.#options.start}`;
  }

  /** Alternates forever between following the log for a random time and trying to lead it. */
  async run(): Promise<never> {
    for (;;) {
      await this.follow(this.process.random() * LONGEST_FOLLOWING_MS);
      await this.lead(MOST_APPENDS_AT_ONCE);
    }
  }

  async follow(durationMs: number): Promise<void> {
    const end = new AbortController();
    this.process.after(durationMs, () => end.abort());
    try {
      for await (const batch of this.log.follow(this.cursor, end.signal)) {
        this.#options.history.read(batch);
        this.cursor = batch.cursor;
      }
    } catch (error) {
      if (!(error instanceof LogError && error.code === 'TRIMMED')) throw error;
      // The log was compacted. A real broker would fetch a snapshot, but this one just skips to the start of the log.
      this.cursor = await this.log.find('start');
    }
  }

  /** Tries to become the leader and to append batches. Returns whether it became the leader. */
  async lead(mostAppends: number): Promise<boolean> {
    const leader = { nodeId: this.#options.nodeId, member: this.#member, version: '1.0.0' };
    const leadership = await this.log.lead(this.cursor, leader, LEAD_TIMEOUT_MS);
    if (leadership.kind !== 'leading') return false;
    let position = leadership.at.position + 1;
    let isLeading = true;
    while (isLeading && this.process.random() < 0.9) {
      const count = 1 + Math.floor(this.process.random() * mostAppends);
      const outcomes = await Promise.all(
        Array.from({ length: count }, () => this.#append(leadership.writer, position++)),
      );
      isLeading = !outcomes.includes('fenced');
    }
    return true;
  }

  async #append(writer: LogWriter, firstPosition: number) {
    const text = `${this.#member}/${(this.#appended += 1)}`;
    const payload = new TextEncoder().encode(text);
    const outcome = await writer.append({ firstPosition, recordCount: 1, payload });
    this.#options.history.settled(text, outcome);
    return outcome;
  }
}
