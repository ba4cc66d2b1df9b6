/**
 * The load of the cluster demo, and what its clients see of a failover. Each order is a start, two jobs and a message. No call is
 * retried, so every failure that reaches a client shows in the figures.
 */
import type { GrevyClient, JsonObject } from '@grevy/client';
import { CLUSTER_DEMO } from '../../limits.js';
import { DEMO_RESOURCES } from '../demo-resources.js';
import { payOrder, placeOrder } from '../orders.js';

/** The demo's job types get this prefix, so that its workers take no job of a model that the user deploys. */
const PREFIX = 'demo-';
export const DEMO_JOB_TYPES = [`${PREFIX}send-invoice`, `${PREFIX}ship-parcel`] as const;
const [SEND_INVOICE, SHIP_PARCEL] = DEMO_JOB_TYPES;
/** An order that needs no review and raises no incident. */
const ORDER = { product: 'Desk lamp', total: 39, customerType: 'returning', postcode: '10115' } as const;

export class MeasuredLoad {
  /** `longestPauseMs` is the longest time that an order has waited for its next response or job. */
  readonly figures = { started: 0, completed: 0, failedCalls: 0, jobsRunTwice: 0, longestPauseMs: 0 };
  /** The time of the latest step of each open order. */
  readonly #lastStepMs = new Map<string, number>();
  readonly #handledJobKeys = new Set<string>();
  #placed = 0;

  /**
   * Prepares the load.
   * @param client a client whose retries are off
   * @param onFailure receives the error of each failed call
   */
  constructor(
    private readonly client: GrevyClient,
    private readonly onFailure: (error: unknown) => void,
  ) {}

  /** Deploys the models, and opens a polling and a streaming worker, which run until the client is closed. */
  async open(): Promise<void> {
    const resources = DEMO_RESOURCES.map(({ name, content }) => ({
      name,
      content: Buffer.from(String(content).replaceAll('taskDefinition type="', `$&${PREFIX}`)),
    }));
    await this.client.deployResource({ resources });
    this.#openWorker(SEND_INVOICE, false, async (orderId) => {
      await this.#call(orderId, payOrder(this.client, orderId));
    });
    this.#openWorker(SHIP_PARCEL, true, (orderId) => {
      if (this.#lastStepMs.delete(orderId)) this.figures.completed += 1;
    });
  }

  get hasPlacedAll(): boolean {
    return this.#placed >= CLUSTER_DEMO.maxOrders;
  }

  async placeOrder(): Promise<void> {
    const orderId = `DEMO-${++this.#placed}`;
    this.#lastStepMs.set(orderId, performance.now());
    if (await this.#call(orderId, placeOrder(this.client, { ...ORDER, orderId }))) this.figures.started += 1;
  }

  countFailure(error: unknown): void {
    this.figures.failedCalls += 1;
    this.onFailure(error);
  }

  #openWorker(type: string, stream: boolean, afterwards: (orderId: string) => Promise<void> | void): void {
    this.client.openWorker({
      type,
      name: 'demo',
      stream,
      timeoutMs: CLUSTER_DEMO.jobTimeoutMs,
      onError: (error) => this.countFailure(error),
      handler: async ({ key }, { variables }) => {
        const orderId = orderIdOf(variables);
        this.#step(orderId);
        if (this.#handledJobKeys.has(key)) this.figures.jobsRunTwice += 1;
        this.#handledJobKeys.add(key);
        // The job is completed through the client, because the job's context would retry the call.
        if (await this.#call(orderId, this.client.completeJob({ jobKey: key }))) await afterwards(orderId);
      },
    });
  }

  /** Waits for a call, and returns whether it has succeeded. */
  async #call(orderId: string, call: Promise<unknown>): Promise<boolean> {
    try {
      await call;
      return true;
    } catch (error) {
      this.countFailure(error);
      return false;
    } finally {
      this.#step(orderId);
    }
  }

  #step(orderId: string): void {
    const lastMs = this.#lastStepMs.get(orderId);
    // An order that a visitor has placed is not measured.
    if (lastMs === undefined) return;
    const nowMs = performance.now();
    this.#lastStepMs.set(orderId, nowMs);
    this.figures.longestPauseMs = Math.max(this.figures.longestPauseMs, Math.round(nowMs - lastMs));
  }
}

function orderIdOf({ orderId }: JsonObject): string {
  return typeof orderId === 'string' ? orderId : JSON.stringify(orderId);
}
