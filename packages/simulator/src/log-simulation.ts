/**
 * Simulates three brokers that compete for the leadership of one log, while they and the log's stream fail at random. It checks
 * that no confirmed append is lost or duplicated, that no fenced append is stored, that all brokers read the same batches, and
 * that a broker can lead once the faults end.
 */
import type { Runtime } from '@grevy/protocol';
import { drive, VirtualRuntime } from '@grevy/runtime';
import { LogBroker } from './log-broker.js';
import { LogHistory } from './log-history.js';
import { NO_FAULTS, SimulatedStream } from './simulated-stream.js';

const BROKERS = 3;
const FAULTY_MS = 60_000;
const LONGEST_RECOVERY_MS = 120_000;

export interface LogSimulationResult {
  readonly durable: number;
  readonly fenced: number;
  readonly epochs: number;
}

/**
 * Runs the simulation. The same seed always gives the same run.
 * @throws {Error} if an invariant is violated
 */
export async function simulateLog(seed: number): Promise<LogSimulationResult> {
  const runtime = new VirtualRuntime({ seed });
  const history = new LogHistory();
  const cluster = new LogCluster(runtime, history);
  await drive(runtime, Promise.race([cluster.failed, cluster.disturb(FAULTY_MS)]));
  await drive(runtime, Promise.race([cluster.failed, cluster.calmDown()]), LONGEST_RECOVERY_MS);
  history.check();
  return { durable: history.durableCount, fenced: history.fencedCount, epochs: history.epochCount };
}

class LogCluster {
  /** Rejects with the first error of a broker. */
  readonly failed: Promise<never>;
  readonly #stream: SimulatedStream;
  readonly #brokers: LogBroker[] = [];
  #starts = 0;
  #fail: (error: unknown) => void = () => undefined;

  constructor(
    private readonly runtime: Runtime,
    private readonly history: LogHistory,
  ) {
    this.#stream = new SimulatedStream(runtime, {
      maxDelayMs: 1 + 100 * runtime.random() ** 3,
      lostRequests: 0.02 * runtime.random(),
      lostAnswers: 0.02 * runtime.random(),
      mostBehind: 3,
    });
    this.failed = new Promise((_, reject) => {
      this.#fail = reject;
    });
    for (let nodeId = 0; nodeId < BROKERS; nodeId++) this.#start(nodeId);
  }

  async disturb(durationMs: number): Promise<void> {
    const endMs = this.runtime.monotonicMs() + durationMs;
    while (this.runtime.monotonicMs() < endMs) {
      await this.#pause(this.#upTo(3000));
      this.#disturbOnce();
    }
  }

  /** Ends all faults, and lets a new broker read everything and lead. */
  async calmDown(): Promise<void> {
    this.#stream.faults = NO_FAULTS;
    for (const { process } of this.#brokers) process.kill();
    const last = this.#newBroker(BROKERS);
    do await last.follow(100);
    while (!(await last.lead(1)));
    await last.follow(3000);
  }

  #disturbOnce(): void {
    const nodeId = Math.floor(this.#upTo(BROKERS));
    const broker = this.#brokers[nodeId];
    if (broker === undefined) return;
    const faults = [
      () => this.#stream.elect(this.#upTo(5000)),
      () => broker.connection.cut(),
      () => {
        broker.process.hang();
        this.runtime.after(this.#upTo(10_000), () => broker.process.wakeUp());
      },
      () => {
        broker.process.kill();
        this.#start(nodeId, this.runtime.random() < 0.8 ? broker : undefined);
      },
      // Compacting the log up to this broker's cursor loses nothing that the simulation's checks need, because `LogHistory` has
      // recorded all earlier batches.
      () => void broker.log.compactBefore(broker.cursor.position).catch(this.#fail),
    ];
    faults[Math.floor(this.#upTo(faults.length))]?.();
  }

  #start(nodeId: number, before?: LogBroker): void {
    const broker = this.#newBroker(nodeId, before);
    this.#brokers[nodeId] = broker;
    broker.run().catch(this.#fail);
  }

  #newBroker(nodeId: number, before?: LogBroker): LogBroker {
    this.#starts += 1;
    return new LogBroker({
      nodeId,
      start: this.#starts,
      stream: this.#stream,
      runtime: this.runtime,
      history: this.history,
      ...(before === undefined ? {} : { cursor: before.cursor }),
    });
  }

  #upTo(limit: number): number {
    return this.runtime.random() * limit;
  }

  #pause(durationMs: number): Promise<void> {
    return new Promise((resolve) => {
      this.runtime.after(durationMs, resolve);
    });
  }
}
