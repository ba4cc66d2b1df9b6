/**
 * Starts the worker threads that run exporters. A thread can be started early, so that it loads its code in parallel with the
 * server's startup (ADR 117). To allow that early start, this module imports no other part of the broker.
 */
import { Worker, type ResourceLimits, type WorkerOptions } from 'node:worker_threads';
import type { ToExporterThread } from './exporter-thread-messages.js';

export interface ExporterWorkerData {
  /** The path of a module that the thread loads before a partition asks for it. */
  readonly preload?: string;
}

/** The workers that were started in advance and that no partition has taken yet. */
const spares = new Set<Worker>();

/**
 * Starts a spare worker that loads a module in advance.
 * @returns a function that ends the worker, unless a partition has taken it
 */
export function prestartExporterWorker(preload: string): () => Promise<void> {
  const worker = newWorker({ preload });
  spares.add(worker);
  // A spare worker that fails is dropped silently. The worker that is started in its place reports the failure.
  const drop = (): void => void spares.delete(worker);
  worker.once('error', drop).once('exit', drop);
  return async () => {
    if (!spares.delete(worker)) return;
    // The thread is asked to end instead of being terminated, because terminating it while it loads a native module could abort
    // the process.
    worker.postMessage({ kind: 'end' } satisfies ToExporterThread);
    await new Promise((resolve) => worker.once('exit', resolve));
  };
}

/**
 * Returns a worker for an exporting thread.
 * @param resourceLimits if undefined, the default limits apply, and a spare worker is used if there is one
 */
export function startExporterWorker(resourceLimits: ResourceLimits | undefined): Worker {
  if (resourceLimits !== undefined) return newWorker({}, { resourceLimits });
  const [spare] = spares;
  if (spare === undefined) return newWorker({});
  spares.delete(spare);
  return spare;
}

function newWorker(workerData: ExporterWorkerData, options: WorkerOptions = {}): Worker {
  return new Worker(new URL('./exporter-thread-main.js', import.meta.url), { ...options, workerData });
}
