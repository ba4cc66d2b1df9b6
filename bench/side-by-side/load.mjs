// Runs instances of one model on one server: creates them, completes their jobs and publishes their messages.
import { setTimeout as sleep } from 'node:timers/promises';
import { JOB_TYPE, LAST_TASK, MODELS, PAYMENT_TASK } from './models.mjs';
import { TRANSPORTS } from './transports.mjs';

const RETRY_MS = 5;
/** How long a server may take to get ready, or to finish the next instance. */
const TIMEOUT_MS = 30_000;

const isNotServing = ({ status, code }) =>
  [429, 503].includes(status) || ['UNAVAILABLE', 'RESOURCE_EXHAUSTED'].includes(code);

export class Load {
  /** Requests that were sent again because the server was not ready yet or had too much to do. */
  retries = 0;
  /** Instances that have ended. */
  finished = 0;
  #serial = 0;
  /** Instances are alike, so whichever ends next counts for the one that has waited longest. */
  #awaitedEnds = [];
  /** The ends of instances by their keys, while `atRate` runs. */
  #endsByKey;
  #fail;
  #failed = new Promise((_, reject) => (this.#fail = reject));
  #isClosed = false;
  #timeout;

  /** @param transport the name of one, or a function like those of `TRANSPORTS` */
  constructor(server, transport, modelId, model = MODELS[modelId]) {
    this.api = (TRANSPORTS[transport] ?? transport)(server);
    this.modelId = modelId;
    this.model = model;
    this.#failed.catch(() => undefined);
  }

  /** Deploys the model as soon as the server is ready, and runs one instance. */
  first() {
    return this.#inTime(async () => {
      // A cluster that has just started may still move its leaders, and a deployment can be repeated safely.
      const mayRetry = (error) => isNotServing(error) || error.code === 'ABORTED';
      await this.#call(() => this.api.deploy(this.model.resources), mayRetry);
      for (const type of this.model.jobTypes ?? [JOB_TYPE])
        this.api.work(
          type,
          (job) => this.#handle(job).catch(this.#fail),
          this.#fail,
          (poll) => this.#call(poll),
        );
      await this.#instance();
    });
  }

  /** Runs `count` instances, `inFlight` at a time. */
  saturate(count, inFlight) {
    const last = this.#serial + count;
    const oneAfterAnother = async () => {
      while (this.#serial < last) await this.#instance();
    };
    return this.#inTime(() => Promise.all(Array.from({ length: inFlight }, oneAfterAnother)));
  }

  /** The milliseconds that each of `count` instances takes when one begins every `intervalMs`. */
  steady(count, intervalMs) {
    return this.#inTime(async () => {
      const latencies = [];
      while (latencies.length < count) {
        const startedAt = performance.now();
        await this.#instance();
        latencies.push(performance.now() - startedAt);
        await sleep(Math.max(0, intervalMs - latencies.at(-1)));
      }
      return latencies;
    });
  }

  /** Begins instances on a schedule, however slow the server is. `onEnd` gets the milliseconds since each was due. */
  atRate(count, perSecond, shouldStop, onEnd) {
    return this.#inTime(async () => {
      this.#endsByKey = new Map();
      const running = new Set();
      for (
        let i = 0, dueAt = performance.now();
        i < count && !shouldStop();
        i += 1, dueAt += 1_000 / perSecond
      ) {
        while (dueAt > performance.now()) await sleep(Math.max(0, dueAt - performance.now()));
        const instance = this.#instanceByKey().then(() => {
          running.delete(instance);
          onEnd(performance.now() - dueAt);
        }, this.#fail);
        running.add(instance);
      }
      await Promise.all(running);
      this.#endsByKey = undefined;
    });
  }

  async close() {
    this.#isClosed = true;
    await this.api.close();
  }

  #create() {
    this.#serial += 1;
    const variables = this.model.variablesOf();
    return this.#call(() => this.api.create(this.modelId, variables));
  }

  #instance() {
    return Promise.all([new Promise((resolve) => this.#awaitedEnds.push(resolve)), this.#create()]);
  }

  async #instanceByKey() {
    const key = this.api.keyOf(await this.#create());
    await this.#endOf(key).reached;
    this.#endsByKey.delete(key);
  }

  /** The last job of an instance can overtake the response that tells its key. */
  #endOf(key) {
    if (!this.#endsByKey.has(key)) {
      const end = {};
      end.reached = new Promise((resolve) => (end.reach = resolve));
      this.#endsByKey.set(key, end);
    }
    return this.#endsByKey.get(key);
  }

  async #handle(job) {
    if (this.model.workMs !== undefined) await sleep(this.model.workMs);
    const result = this.model.resultOf?.() ?? `{"${job.elementId}Done":true}`;
    await this.#call(() => this.api.complete(job, result));
    if (job.elementId === PAYMENT_TASK) await this.#call(() => this.api.publish(job));
    if (job.elementId !== LAST_TASK) return;
    this.#timeout.refresh();
    this.finished += 1;
    if (this.#endsByKey === undefined) this.#awaitedEnds.shift()?.();
    else this.#endOf(job.processInstanceKey).reach();
  }

  async #call(request, mayRetry = isNotServing) {
    for (;;) {
      try {
        return await request();
      } catch (error) {
        if (this.#isClosed || !mayRetry(error)) throw error;
      }
      this.retries += 1;
      await sleep(RETRY_MS);
    }
  }

  async #inTime(work) {
    const late = () => this.#fail(new Error(`An instance has not ended within ${TIMEOUT_MS / 1_000} s`));
    this.#timeout = setTimeout(late, TIMEOUT_MS);
    try {
      return await Promise.race([work(), this.#failed]);
    } finally {
      clearTimeout(this.#timeout);
    }
  }
}
