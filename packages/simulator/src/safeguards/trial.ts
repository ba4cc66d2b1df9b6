/** One run of a workload, with or without its safeguard. It observes only what users see: responses, handlers and records. */
import { type AnyRecord, keyToText } from '@grevy/protocol';
import { deploymentRequest } from '../explorer/deployment-request.js';
import type { Json } from '../explorer/product.js';
import type { LiveProduct } from './live-product.js';
import {
  type HandlerRun,
  JOB_TYPE,
  type JobFault,
  OrdinaryWorker,
  type WorkerKind,
  type WorkerPlan,
} from './ordinary-worker.js';

export type Variables = Readonly<Record<string, Json>> & { readonly fault?: JobFault };

export interface Policy {
  readonly paused?: boolean;
  readonly maxActive?: number;
  readonly maxTimeouts?: number;
  readonly rate?: { readonly activations: number; readonly periodMs: number };
}

export class Trial {
  /** The keys of the process instances into whose jobs the trial injects no fault. */
  readonly healthy = new Set<string>();
  readonly completed = new Set<string>();
  readonly withIncident = new Set<string>();
  /** The IDs of the processes that send more than the server can take. Only their starts may be rejected. */
  readonly flooding = new Set<string>();
  rejectedStarts = 0;
  readonly #withJob = new Set<string>();
  readonly #workers: OrdinaryWorker[] = [];
  #policy: Policy | undefined;

  constructor(
    readonly product: LiveProduct,
    readonly isGuarded: boolean,
    private readonly workerKind: WorkerKind,
  ) {}

  get runs(): readonly HandlerRun[] {
    return this.#workers.flatMap(({ runs }) => runs);
  }

  get hasPolicy(): boolean {
    return this.#policy !== undefined;
  }

  /**
   * Whether a worker is idle although the policy would let it start a waiting job. Only running handlers count towards the
   * policy's limits, not buffered jobs.
   */
  get wastesWorker(): boolean {
    const { paused = false, maxActive = Infinity, rate } = this.#policy ?? {};
    const { runs } = this;
    const periodStartMs = this.product.time.monotonicMs() - (rate?.periodMs ?? 0);
    const begun = new Set(runs.map(({ instanceKey }) => instanceKey));
    return (
      !paused &&
      runs.filter(({ state }) => state === 'running').length < maxActive &&
      runs.filter(({ startMs }) => startMs > periodStartMs).length < (rate?.activations ?? Infinity) &&
      this.#workers.some(({ isIdle }) => isIdle) &&
      [...this.#withJob].some((key) => !begun.has(key) && !this.withIncident.has(key))
    );
  }

  read({ valueType, intent, value }: AnyRecord): void {
    if (valueType === 'JOB' && intent === 'CREATED' && value.type === JOB_TYPE)
      this.#withJob.add(keyToText(value.processInstanceKey));
    if (valueType === 'INCIDENT' && intent === 'CREATED')
      this.withIncident.add(keyToText(value.processInstanceKey));
    if (
      valueType === 'PROCESS_INSTANCE' &&
      intent === 'ELEMENT_COMPLETED' &&
      value.bpmnElementType === 'PROCESS'
    )
      this.completed.add(keyToText(value.processInstanceKey));
  }

  async deploy(text: string): Promise<void> {
    const files = [{ name: 'model.bpmn', text }];
    await this.product.require(deploymentRequest({ kind: 'deploy', caller: '', api: 'grpc', files }));
  }

  /** Sets the job policy. In the comparison run, which has its safeguard switched off, this does nothing. */
  async setPolicy(policy: Policy): Promise<void> {
    if (!this.isGuarded) return;
    const body = { jobType: JOB_TYPE, ...policy };
    await this.product.require({ api: 'rest', operation: 'PUT /grevy/job-policies', body });
    this.#policy = policy;
  }

  async openWorkers(...plans: readonly WorkerPlan[]): Promise<void> {
    for (const plan of plans) this.#workers.push(new OrdinaryWorker(this.product, this.workerKind, plan));
    await this.product.sleep(200);
  }

  /**
   * Starts instances of the process `order` at a fixed pace. Each accepted instance without an injected fault is added to
   * `healthy`.
   */
  start(count: number, intervalMs = 0, variables: Variables = {}): Promise<void> {
    return this.atPace(count, intervalMs, async () => {
      const key = await this.create('order', variables);
      if (key !== undefined && variables.fault === undefined) this.healthy.add(key);
    });
  }

  async atPace(count: number, intervalMs: number, action: () => Promise<unknown>): Promise<void> {
    await Promise.all(
      Array.from({ length: count }, (_, index) => this.product.sleep(index * intervalMs).then(action)),
    );
  }

  /** Starts an instance, and returns its key or undefined if back-pressure has rejected the start. */
  async create(bpmnProcessId: string, variables: Variables = {}): Promise<string | undefined> {
    const { status, body } = await this.product.send({
      api: 'grpc',
      operation: 'CreateProcessInstance',
      body: { bpmnProcessId, version: -1, variables: JSON.stringify(variables) },
    });
    if (status === 'OK') return (body as { processInstanceKey: string }).processInstanceKey;
    if (status !== 'RESOURCE_EXHAUSTED') throw new Error(`A start has failed: ${JSON.stringify(body)}`);
    if (!this.flooding.has(bpmnProcessId)) this.rejectedStarts += 1;
    return undefined;
  }
}
