/** The engine behind the control service. At most one runs at a time, and its gateway keeps the same port (spec 05 §A4, §E). */
import { OpenJobStreams } from '@grevy/broker/core';
import { startGateway, type GatewayHandle } from '@grevy/gateway';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { QUIET_MS } from '../limits.js';
import { PARTITION_ID } from '../partition/memory-partition.js';
import { PartitionBus } from '../partition/partition-bus.js';
import { VERSION } from '../version.js';
import { Changes, type WaitOutcome } from './changes.js';
import { LivePartition } from './live-partition.js';

export interface ListenOptions {
  readonly host: string;
  /** The gateway's port, or 0 for any free port. */
  readonly port: number;
}

export class ControlledEngine {
  readonly #jobStreams = new OpenJobStreams();
  readonly #bus = new PartitionBus(this.#jobStreams, SYSTEM_RUNTIME, VERSION);
  readonly #changes = new Changes();
  #engine = this.#newEngine();
  #isStarted = false;
  /** Whether the engine has processed something since the clock was last moved, and `busy` has not reported that yet. */
  #hasNews = false;

  #gateway: GatewayHandle | undefined;

  static async open(listen: ListenOptions): Promise<ControlledEngine> {
    const engine = new ControlledEngine(listen);
    await engine.#openGateway(listen.port);
    return engine;
  }

  private constructor(private readonly listen: ListenOptions) {}

  get gatewayAddress(): GatewayHandle['address'] {
    return this.#gateway?.address ?? this.listen;
  }

  get isStarted(): boolean {
    return this.#isStarted;
  }

  /** The records of the current engine as JSON, in log order. Later records are appended to this same list. */
  get recordTexts(): readonly string[] {
    return this.#engine.recordTexts;
  }

  start(): void {
    if (this.#isStarted) return;
    this.#isStarted = true;
    const { partition } = this.#engine;
    this.#bus.connect({
      submit: (request, respond) => partition.submit(request, respond),
      forget: (_partitionId, requestId) => partition.forget(requestId),
    });
  }

  /** Stops the engine, and ends the open waits and gateway calls. The records stay readable. */
  async stop(): Promise<void> {
    if (!this.#isStarted) return;
    this.#isStarted = false;
    this.#bus.connect(undefined);
    this.#changes.stop();
    this.#engine.close();
    const { port } = this.gatewayAddress;
    await this.#gateway?.close(0);
    await this.#openGateway(port);
  }

  async reset(): Promise<void> {
    await this.stop();
    this.#engine = this.#newEngine();
    this.#hasNews = false;
  }

  moveTime(byMs: number): void {
    this.#hasNews = false;
    this.#engine.moveTime(byMs);
  }

  /**
   * Waits until nothing has been processed for a while. The engine processes synchronously, so this really waits for the workers.
   */
  async idle(timeoutMs: number): Promise<WaitOutcome> {
    const deadlineMs = SYSTEM_RUNTIME.monotonicMs() + timeoutMs;
    let restMs = timeoutMs;
    do {
      const change = await this.#changes.next(Math.min(QUIET_MS, restMs));
      if (change === 'stopped') return 'stopped';
      if (change === 'timed-out') {
        this.#hasNews = false;
        return 'reached';
      }
      restMs = deadlineMs - SYSTEM_RUNTIME.monotonicMs();
    } while (restMs > 0);
    return 'timed-out';
  }

  /**
   * Waits until the engine processes something. It returns at once if that has happened since the clock was last moved, because
   * the engine may react before the caller begins to wait.
   */
  async busy(timeoutMs: number): Promise<WaitOutcome> {
    const outcome = this.#hasNews ? 'reached' : await this.#changes.next(timeoutMs);
    if (outcome === 'reached') this.#hasNews = false;
    return outcome;
  }

  async close(): Promise<void> {
    this.#bus.connect(undefined);
    this.#changes.stop();
    this.#engine.close();
    await this.#gateway?.close(0);
  }

  async #openGateway(port: number): Promise<void> {
    this.#gateway = await startGateway({ bus: this.#bus, host: this.listen.host, port });
  }

  #newEngine(): LivePartition {
    return new LivePartition({
      jobStreams: this.#jobStreams,
      jobsAvailable: (jobType) => this.#bus.jobsAvailable(jobType, PARTITION_ID),
      changed: () => {
        this.#hasNews = true;
        this.#changes.tell();
      },
    });
  }
}
