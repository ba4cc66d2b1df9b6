/** A worker as users run it: small, slow, and sometimes hanging or crashing. A supervisor restarts it after a crash. */
import { JobWorker, type ActivatedJob, type JobGateway } from '@grevy/client';
import { SimulatedProcess } from '../simulated-process.js';
import type { LiveProduct } from './live-product.js';
import { connectWorker } from './worker-connection.js';

export const JOB_TYPE = 'charge';
const RESTART_MS = 500;

/**
 * The simulated kinds of workers. The first two use Grevy's own worker. The last two read their stream without a limit, as
 * third-party clients do.
 */
export const WORKER_KINDS = ['polls', 'streams and polls', 'streams and long-polls', 'only streams'] as const;
export type WorkerKind = (typeof WORKER_KINDS)[number];

export interface WorkerPlan {
  readonly capacity: number;
  readonly handlerMs: number;
  readonly timeoutMs: number;
  /** What each handler does first. If it throws, Grevy's worker fails the job. */
  readonly work?: (bpmnProcessId: string) => Promise<void>;
  /** The variables with which each job is completed. */
  readonly result?: (jobKey: string) => Variables;
}

/** The value of an instance's variable `fault`, which makes its job hang or crash the worker. */
export type JobFault = 'hangs' | 'crashes';

export interface HandlerRun {
  readonly jobKey: string;
  readonly instanceKey: string;
  readonly startMs: number;
  state: 'running' | 'finished' | 'killed';
}

type Variables = Readonly<Record<string, string>>;
type Handler = (job: ActivatedJob) => Promise<Variables | undefined>;

export class OrdinaryWorker {
  readonly runs: HandlerRun[] = [];
  #isUp = false;

  constructor(
    private readonly product: LiveProduct,
    private readonly kind: WorkerKind,
    private readonly plan: WorkerPlan,
  ) {
    this.#start();
  }

  get isIdle(): boolean {
    return this.#isUp && this.#running.length === 0;
  }

  get #running(): readonly HandlerRun[] {
    return this.runs.filter(({ state }) => state === 'running');
  }

  #start(): JobWorker | ForeignWorker {
    const { product, kind, plan } = this;
    const process = new SimulatedProcess(product.time);
    this.#isUp = true;
    process.onKill(() => {
      this.#isUp = false;
      for (const run of this.#running) run.state = 'killed';
      product.time.after(RESTART_MS, () => this.#start());
    });
    const gateway = connectWorker(product, process);
    const handler: Handler = (job) => this.#handle(job, process);
    if (kind === 'polls' || kind === 'streams and polls') {
      const limits = { maxJobsActive: plan.capacity, timeoutMs: plan.timeoutMs };
      const options = { type: JOB_TYPE, stream: kind !== 'polls', autoComplete: true, onError: ignore };
      return new JobWorker(gateway, { ...limits, ...options, handler });
    }
    const worker = new ForeignWorker(gateway, plan, handler);
    worker.stream().catch(product.fail);
    if (kind === 'streams and long-polls') void worker.poll(process);
    return worker;
  }

  async #handle(
    { key, bpmnProcessId, processInstanceKey, variables }: ActivatedJob,
    process: SimulatedProcess,
  ): Promise<Variables | undefined> {
    await process.sleep(0);
    const run: HandlerRun = {
      jobKey: key,
      instanceKey: processInstanceKey,
      startMs: process.monotonicMs(),
      state: 'running',
    };
    this.runs.push(run);
    const { fault } = JSON.parse(variables) as { readonly fault?: JobFault };
    if (fault === 'crashes') process.kill();
    if (fault === 'hangs') await new Promise(ignore);
    try {
      await this.plan.work?.(bpmnProcessId);
      await process.sleep(this.plan.handlerMs * (0.8 + 0.4 * process.random()));
      return this.plan.result?.(key);
    } finally {
      run.state = 'finished';
    }
  }
}

/**
 * A worker like those of third-party clients. It queues every job for its handlers, and never checks whether a job's lock has
 * expired.
 */
class ForeignWorker {
  readonly #waiting: ActivatedJob[] = [];
  #running = 0;

  constructor(
    private readonly gateway: JobGateway,
    private readonly plan: WorkerPlan,
    private readonly handler: Handler,
  ) {}

  get #request(): { type: string; worker: string; timeout: number } {
    return { type: JOB_TYPE, worker: 'default', timeout: this.plan.timeoutMs };
  }

  async stream(): Promise<void> {
    for await (const job of this.gateway.streamActivatedJobs(this.#request, {})) void this.#accept(job);
  }

  async poll(process: SimulatedProcess): Promise<never> {
    for (;;) {
      await process.sleep(100);
      if (this.#running < this.plan.capacity) await this.#pollOnce().catch(ignore);
    }
  }

  async #pollOnce(): Promise<void> {
    const request = { ...this.#request, maxJobsToActivate: this.plan.capacity - this.#running };
    for await (const { jobs } of this.gateway.activateJobs(request, {}))
      for (const job of jobs) void this.#accept(job);
  }

  async #accept(job: ActivatedJob): Promise<void> {
    this.#waiting.push(job);
    if (this.#running === this.plan.capacity) return;
    this.#running += 1;
    for (let next = this.#waiting.shift(); next !== undefined; next = this.#waiting.shift()) {
      const variables = (await this.handler(next)) ?? {};
      await this.gateway.completeJob({ jobKey: next.key, variables }, {}).catch(ignore);
    }
    this.#running -= 1;
  }
}

/** Ignores a failed call, because the oracle checks its consequences instead. */
function ignore(): void {
  return undefined;
}
