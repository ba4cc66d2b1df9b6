/** The live part of the demo: its workers, and simulated customers who place orders and pay for them. */
import { setTimeout as delay } from 'node:timers/promises';
import type { GrevyClient } from '@grevy/client';
import { MAX_DEMO_ORDERS } from '../limits.js';
import { orderOf, payOrder, placeOrder, postcodeProblem } from './orders.js';
import { PAST_ORDERS } from './past-orders.js';

export const ORDER_INTERVAL_MS = 10_000;
/** The delay of a payment, which is long enough for a visitor to see a token wait for the message. */
const PAYMENT_DELAY_MS = 15_000;

export class LiveShop {
  readonly #client: GrevyClient;
  readonly #stopped: AbortSignal;
  readonly #onError: (error: unknown) => void;

  /**
   * Creates the simulated shop.
   * @param onError receives the errors of failed calls, which occur if a visitor has deleted the process, for example
   */
  constructor(client: GrevyClient, stopped: AbortSignal, onError: (error: unknown) => void) {
    this.#client = client;
    this.#stopped = stopped;
    this.#onError = onError;
  }

  /** Opens the workers, which run until the client is closed. */
  openWorkers(): void {
    this.#client.openWorker({
      type: 'send-invoice',
      name: 'demo',
      handler: async (_job, context) => {
        const { orderId } = context.variables;
        await context.complete();
        if (typeof orderId === 'string' || typeof orderId === 'number') void this.#payLater(String(orderId));
      },
    });
    this.#client.openWorker({
      type: 'ship-parcel',
      name: 'demo',
      handler: async (_job, context) => {
        const errorMessage = postcodeProblem(context.variables['postcode']);
        // A retry cannot help, so the job fails without one and raises an incident.
        await (errorMessage === undefined ? context.complete() : context.fail({ errorMessage, retries: 0 }));
      },
    });
  }

  /** Places orders at a fixed interval, until the maximum is reached or the demo is stopped. */
  async placeOrders(): Promise<void> {
    for (let count = 1; count <= MAX_DEMO_ORDERS && !this.#stopped.aborted; count++) {
      await placeOrder(this.#client, orderOf(PAST_ORDERS + count)).catch(this.#onError);
      await this.#pause(ORDER_INTERVAL_MS);
    }
  }

  async #payLater(orderId: string): Promise<void> {
    await this.#pause(PAYMENT_DELAY_MS);
    if (!this.#stopped.aborted) await payOrder(this.#client, orderId).catch(this.#onError);
  }

  /** Sleeps for the duration, or until the demo is stopped. */
  async #pause(durationMs: number): Promise<void> {
    // Each pause derives its own signal, because Node.js warns about more than ten listeners on one signal.
    const signal = AbortSignal.any([this.#stopped]);
    await delay(durationMs, undefined, { signal }).catch(() => undefined);
  }
}
