/**
 * A simulated installation whose wall clock keeps running and that never waits to become idle, so that requests overlap and job
 * locks expire.
 */
import type { AnyRecord } from '@grevy/protocol';
import { REST_TIMEOUT_MS } from '../explorer/limits.js';
import type { Installation, Json, Request, Response } from '../explorer/product.js';
import { CommittedLogs } from '../explorer/product/committed-logs.js';
import { InstalledBrokers } from '../explorer/product/installed-brokers.js';
import type { MessageReader, OpenCall } from '../explorer/product/open-call.js';
import { ProductTime } from '../explorer/product/product-time.js';
import { SlowHistory } from './slow-history.js';

class RunningTime extends ProductTime {
  override now(): number {
    return super.now() + Math.floor(this.monotonicMs());
  }
}

export class LiveProduct {
  readonly time: ProductTime;
  readonly brokers: InstalledBrokers;
  /** A simulated slow read model. It is only attached if `historyRecordsPerSecond` is finite. */
  readonly history: SlowHistory;
  readonly #errors: unknown[] = [];

  constructor(
    private readonly installation: Installation,
    seed: number,
    historyRecordsPerSecond = Infinity,
  ) {
    this.time = new RunningTime(seed, () => {
      if (this.#errors.length > 0) throw this.#errors[0];
    });
    this.history = new SlowHistory(this.time, historyRecordsPerSecond);
    const exporters = historyRecordsPerSecond < Infinity ? [this.history.exporter] : [];
    this.brokers = new InstalledBrokers(installation, this.time, this.fail, exporters);
  }

  /** Ends the simulation with the error of a background task. */
  readonly fail = (error: unknown): void => void this.#errors.push(error);

  async start(onRecord: (record: AnyRecord) => void): Promise<void> {
    const { brokers, time } = this;
    const ids = Array.from({ length: this.installation.partitions }, (_, index) => index + 1);
    const logs = new CommittedLogs(onRecord);
    for (const id of ids) logs.follow(brokers.simulated.observe(id)).catch(this.fail);
    const isServing = () => brokers.frontend !== undefined && ids.every((id) => brokers.isRouted(id));
    if (!(await time.runUntil(isServing, REST_TIMEOUT_MS))) throw new Error('The brokers do not start.');
    // This gives the new leaders time to raise the feature level.
    await time.runFor(1200);
  }

  /** From now on, each sync of a log takes a random time in this range. */
  setSyncs(shortestMs: number, longestMs: number): void {
    const { servers, simulated } = this.brokers;
    for (const { nodeId } of servers) simulated.syncMs.set(nodeId, shortestMs);
    for (const stream of simulated.streams) stream.syncJitterMs = longestMs - shortestMs;
  }

  open(request: Request, reader?: MessageReader): OpenCall {
    const { frontend } = this.brokers;
    if (frontend === undefined) throw new Error('The gateway is not running.');
    return frontend.send(request, undefined, reader);
  }

  async send(request: Request): Promise<Response> {
    const call = this.open(request);
    return (await call.ended) ?? call.cancel();
  }

  /**
   * Sends a request and returns the response body.
   * @throws Error if the request fails
   */
  async require(request: Request): Promise<Json> {
    const { isSuccess, body } = await this.send(request);
    if (!isSuccess) throw new Error(`${request.operation} has failed: ${JSON.stringify(body)}`);
    return body;
  }

  sleep(durationMs: number): Promise<void> {
    return new Promise((resolve) => this.time.after(durationMs, resolve));
  }

  async close(): Promise<void> {
    for (const readModel of this.brokers.readModels) await readModel.close();
  }
}
