// A client that sends messages and signals to non-interrupting events on all partitions, and knows which were acknowledged.
import { setTimeout as delay } from 'node:timers/promises';
import { GrevyClient } from '@grevy/client';
import { expect } from 'vitest';
import type { ExportedNotes } from './exported-notes.js';

/** For each partition, so that most of them have their subscription on another one. */
const LISTENERS_PER_PARTITION = 2;
const PAUSE_MS = 200;
/** Messages with one correlation key take turns, so a long run ends with a backlog. It counts as stuck after this time. */
const MAX_STANDSTILL_MS = 90_000;
const DAY_MS = 86_400_000;

export class CheckedDeliveries {
  /** What has to take effect, as noting-exporter.mjs names it. */
  readonly #expected: string[] = [];
  readonly #client: GrevyClient;
  /** Only what is expected from this index on has to take effect no more than once; undefined: all that was sent. */
  #firstExact: number | undefined;
  #isEnding = false;
  #sending: Promise<unknown> = Promise.resolve();

  constructor(
    address: string,
    private partitionCount: number,
    private readonly pauseMs = PAUSE_MS,
  ) {
    this.#client = new GrevyClient({ address, environment: {} });
  }

  /** The process `listener` of checked-processes.ts must have reached all partitions. */
  async start(): Promise<void> {
    const ids = Array.from(
      { length: LISTENERS_PER_PARTITION * this.partitionCount },
      (_, n) => `listener-${n}`,
    );
    for (const id of ids)
      await this.#client.createProcessInstance({ bpmnProcessId: 'listener', variables: { id } });
    this.#sending = Promise.all([
      ...ids.map((id) => this.#repeat(() => this.#publish(id))),
      this.#repeat(() => this.#broadcast()),
    ]);
  }

  /** Signals that are sent from now on have to reach so many partitions. */
  expectPartitions(partitionCount: number): void {
    this.partitionCount = partitionCount;
  }

  /** What was sent at feature level 1 may arrive twice after a failover or a crash. */
  tolerateDuplicatesSoFar(): void {
    this.#firstExact = this.#expected.length;
  }

  /** Stops sending, and checks that all that was acknowledged has taken effect, and nothing twice. */
  async end(notes: () => Promise<ExportedNotes>): Promise<void> {
    this.#isEnding = true;
    await this.#sending;
    await this.#client.close();
    const deliveries = await this.#untilDelivered(notes);
    const exact =
      this.#firstExact === undefined ? [...deliveries.keys()] : this.#expected.slice(this.#firstExact);
    expect(exact.filter((delivery) => deliveries.get(delivery) !== 1)).toEqual([]);
    for (const kind of ['message', 'signal']) {
      expect(this.#expected.filter((delivery) => delivery.startsWith(kind)).length).toBeGreaterThan(3);
    }
  }

  async #untilDelivered(notes: () => Promise<ExportedNotes>): Promise<ExportedNotes['deliveries']> {
    let progress = { missingCount: Infinity, atMs: 0 };
    for (;;) {
      const startMs = Date.now();
      const { deliveries } = await notes();
      const missing = this.#expected.filter((delivery) => !deliveries.has(delivery));
      if (missing.length === 0) return deliveries;
      if (missing.length < progress.missingCount) progress = { missingCount: missing.length, atMs: startMs };
      else if (startMs - progress.atMs > MAX_STANDSTILL_MS)
        expect.fail(`${missing.length} deliveries are missing, such as ${missing.slice(0, 5).join(', ')}`);
      // Reading the notes blocks this process, and with it the relays between the brokers.
      await delay(1000 + 10 * (Date.now() - startMs));
    }
  }

  /** A call that fails may have taken effect or not. */
  async #repeat(send: () => Promise<void>): Promise<void> {
    for (; !this.#isEnding; await delay(this.pauseMs)) await send().catch(() => undefined);
  }

  async #publish(correlationKey: string): Promise<void> {
    const { key } = await this.#client.publishMessage({ name: 'note', correlationKey, timeToLive: DAY_MS });
    this.#expected.push(`message ${key}`);
  }

  async #broadcast(): Promise<void> {
    const { partitionCount } = this;
    const { key } = await this.#client.broadcastSignal({ signalName: 'alarm' });
    for (let id = 1; id <= partitionCount; id += 1) this.#expected.push(`signal ${key} on partition ${id}`);
  }
}
