/** Reads the models and evaluates the expressions that callers send, without holding up the gateway's event loop (ADR 185). */
import type { Runtime } from '@grevy/protocol';
import { systemZone } from '@grevy/runtime';
import type { Caller } from '../caller.js';
import { INLINE_READ_BUDGET, MAX_INLINE_DEPLOYMENT_BYTES, READER_THREAD_LIMITS } from '../limits.js';
import { modelWarnings, type ModelFile } from '../model-warnings/model-warnings.js';
import type { InputOf, ReaderTask, ResultOf, TaskName } from './reader-tasks.js';
import type { CreateReaderThread, ReaderThread } from './reader-thread.js';
import type { Screening } from './screen-deployment.js';

export interface ReaderOptions {
  readonly runtime: Runtime;
  readonly requestTimeoutMs: number;
  readonly expressionTimeoutMs?: number | undefined;
  readonly createThread: CreateReaderThread | undefined;
}

/** The tasks are imported on demand: they bring the engine's readers, which a standalone gateway needs for nothing else. */
export class Reader {
  readonly #runtime: Runtime;
  /** Deployments, checks and expressions do not wait for each other. Undefined if tasks run on the caller's thread. */
  readonly #threads: Readonly<Record<TaskName, ReaderThread>> | undefined;
  readonly #expressionTimeoutMs: number | undefined;

  constructor({ runtime, requestTimeoutMs, expressionTimeoutMs, createThread }: ReaderOptions) {
    this.#runtime = runtime;
    this.#expressionTimeoutMs = expressionTimeoutMs;
    if (createThread === undefined) return;
    const limits = {
      ...READER_THREAD_LIMITS,
      timeoutMs: Math.max(READER_THREAD_LIMITS.timeoutMs, requestTimeoutMs),
    };
    const deployments = createThread(limits, runtime);
    const checks = createThread(limits, runtime);
    this.#threads = {
      screenDeployment: deployments,
      placeErrors: deployments,
      checkModels: checks,
      findLinks: checks,
      checkMigratedData: checks,
      planRestart: checks,
      evaluateExpression: createThread(limits, runtime),
    };
  }

  /** Rejects with a `GrpcError` if too many tasks wait, or if this one takes too much time or memory. */
  async run<Name extends TaskName>(
    name: Name,
    input: InputOf<Name>,
    caller: Caller,
  ): Promise<ResultOf<Name>> {
    const task = { name, input, clock: this.#clock(), expressionTimeoutMs: this.#expressionTimeoutMs };
    if (this.#threads !== undefined) return this.#threads[name].run(task, caller);
    const { runTask } = await import('./reader-tasks.js');
    return runTask(task, () => this.#runtime.random());
  }

  /** Most deployments are small, and are read in less time than a thread takes to start. */
  async screen(files: readonly ModelFile[], caller: Caller): Promise<Screening> {
    // Without threads nobody is spared by reading twice, and the partition keeps to the budget by itself.
    if (this.#threads === undefined) return { isOverBudget: false, warnings: modelWarnings(files) };
    if (files.reduce((sum, { content }) => sum + content.length, 0) <= MAX_INLINE_DEPLOYMENT_BYTES) {
      const { screenDeployment } = await import('./screen-deployment.js');
      const runtime = { ...this.#clock(), random: () => this.#runtime.random() };
      const screening = screenDeployment(files, runtime, INLINE_READ_BUDGET);
      if (!screening.isOverBudget) return screening;
    }
    return this.run('screenDeployment', files, caller);
  }

  async close(): Promise<void> {
    await Promise.all(Object.values(this.#threads ?? {}).map((thread) => thread.close()));
  }

  #clock(): ReaderTask['clock'] {
    return { nowMs: this.#runtime.now(), zone: systemZone().id };
  }
}
