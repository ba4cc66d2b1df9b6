/**
 * The history of the demo. Its orders really run, one step at a time, while the server's controlled clock moves through the
 * past week (ADR 250).
 */
import { setTimeout as delay } from 'node:timers/promises';
import { RestTransport, type GrevyClient, type RestRequest } from '@grevy/client';
import { DEMO_SEARCH_TIMEOUT_MS } from '../limits.js';
import { CommandFailure } from '../terminal/failure.js';
import { chance, orderOf, payOrder, placeOrder, postcodeProblem, type Order } from './orders.js';

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
const HISTORY_MS = 160 * HOUR_MS;
/** The payment term, which equals the duration of the timer in the process. */
const PAYMENT_TERM_MS = 48 * HOUR_MS;
const SEARCH_PAUSE_MS = 5;

export const PAST_ORDERS = 140;
/**
 * The demo itself completes the user tasks and resolves the incidents of the orders up to this number. Later orders are left for
 * the visitor to handle.
 */
const LAST_ATTENDED_ORDER = 100;

/** The steps of one order. Each yields the milliseconds that pass until the next. */
type Steps<Result = void> = AsyncGenerator<number, Result>;

export class PastOrders {
  readonly #client: GrevyClient;
  readonly #rest: RestTransport;

  constructor(client: GrevyClient) {
    this.#client = client;
    this.#rest = new RestTransport(client.settings, true);
  }

  /**
   * Runs the orders of the past week up to the present, so the newest orders are still in progress afterwards.
   * @param deploy is called at the beginning of the week
   * @param stopped ends the run early
   */
  async run(deploy: () => Promise<unknown>, stopped: AbortSignal): Promise<void> {
    const endMs = Date.now();
    const startMs = endMs - HISTORY_MS;
    const agenda = Array.from({ length: PAST_ORDERS }, (_, index) => ({
      atMs: startMs + ((index + chance(index, 'arrival')) / PAST_ORDERS) ** 0.8 * HISTORY_MS,
      steps: this.#stepsOf(index + 1),
    }));
    try {
      await this.#pinClock(startMs);
      await deploy();
      while (!stopped.aborted) {
        const next = agenda.reduce((first, each) => (each.atMs < first.atMs ? each : first));
        if (next.atMs > endMs) break;
        await this.#pinClock(next.atMs);
        const step = await next.steps.next();
        next.atMs += step.done === true ? Infinity : step.value;
      }
      await this.#send({ method: 'POST', path: '/clock/reset' });
    } finally {
      this.#rest.close();
    }
  }

  async *#stepsOf(number: number): Steps {
    const order = orderOf(number);
    const isAttended = number <= LAST_ATTENDED_ORDER;
    // Returns a simulated waiting time between the two bounds. Most results are short, and a few are long.
    const waitMs = (aspect: string, leastMs: number, mostMs: number): number =>
      leastMs * (mostMs / leastMs) ** chance(number, aspect);

    const processInstanceKey = await placeOrder(this.#client, order);
    let invoiceJob = await this.#activateJob('send-invoice');
    if (invoiceJob === undefined) {
      if (!isAttended) return;
      yield waitMs('review', HOUR_MS, 20 * HOUR_MS);
      await this.#review(processInstanceKey, chance(number, 'decision') < 0.8 ? 'approved' : 'rejected');
      invoiceJob = await this.#activateJob('send-invoice');
      if (invoiceJob === undefined) return;
    }
    await this.#client.completeJob({ jobKey: invoiceJob });

    if (chance(number, 'unpaid') < 0.06) {
      // Advance the simulated clock exactly to the payment's due date, so that the timer fires on time.
      yield PAYMENT_TERM_MS;
      return;
    }
    yield waitMs('payment', 10 * MINUTE_MS, 12 * HOUR_MS);
    await payOrder(this.#client, order.orderId);
    const errorMessage = postcodeProblem(order.postcode);
    const jobKey = await this.#activateJob('ship-parcel');
    if (jobKey === undefined) throw new Error(`Expected a job to ship ${order.orderId}`);
    if (errorMessage === undefined) {
      yield waitMs('packing', 10 * MINUTE_MS, 50 * MINUTE_MS);
    } else {
      await this.#client.failJob({ jobKey, retries: 0, errorMessage });
      if (!isAttended) return;
      yield waitMs('repair', HOUR_MS, 6 * HOUR_MS);
      await this.#correctPostcode(order, processInstanceKey, jobKey);
    }
    await this.#client.completeJob({ jobKey });
  }

  /**
   * Activates one job of the type. It belongs to the current order, because each step of an order activates its own job before
   * another order runs.
   */
  async #activateJob(type: string): Promise<string | undefined> {
    const request = { type, worker: 'demo', timeout: HOUR_MS, maxJobsToActivate: 1, requestTimeout: -1 };
    for await (const { jobs } of this.#client.activateJobs(request)) return jobs[0]?.key;
    return undefined;
  }

  async #review(processInstanceKey: string, decision: string): Promise<void> {
    const { userTasks } = this.#client;
    for (const { userTaskKey } of (await userTasks.search({ filter: { processInstanceKey } })).items) {
      await userTasks.claim({ userTaskKey, assignee: 'reviewer' });
      await userTasks.complete({ userTaskKey, variables: { decision } });
    }
  }

  async #correctPostcode({ postcode }: Order, processInstanceKey: string, jobKey: string): Promise<void> {
    const variables = { postcode: postcode.padEnd(5, '0') };
    await this.#client.setVariables({ elementInstanceKey: processInstanceKey, variables });
    await this.#client.updateJobRetries({ jobKey, retries: 1 });
    await this.#client.resolveIncident({ incidentKey: await this.#incidentOf(jobKey) });
  }

  /** Polls for the key of the job's incident, because the search may lag behind the command that has raised the incident. */
  async #incidentOf(jobKey: string): Promise<string> {
    const body = JSON.stringify({ filter: { jobKey } });
    for (let waitedMs = 0; waitedMs < DEMO_SEARCH_TIMEOUT_MS; waitedMs += SEARCH_PAUSE_MS) {
      const found = await this.#send({ method: 'POST', path: '/incidents/search', body });
      const incidentKey = /"incidentKey":"(\d+)"/.exec(found)?.[1];
      if (incidentKey !== undefined) return incidentKey;
      await delay(SEARCH_PAUSE_MS);
    }
    throw new CommandFailure(
      `The demo's history did not appear within ${DEMO_SEARCH_TIMEOUT_MS} ms (DEMO_SEARCH_TIMEOUT_MS)`,
    );
  }

  async #pinClock(timeMs: number): Promise<void> {
    const body = JSON.stringify({ timestamp: Math.ceil(timeMs) });
    await this.#send({ method: 'PUT', path: '/clock', body });
  }

  async #send(request: RestRequest): Promise<string> {
    const { error, body } = await this.#rest.send(request);
    if (error !== undefined) throw error;
    return Buffer.from(body).toString();
  }
}
