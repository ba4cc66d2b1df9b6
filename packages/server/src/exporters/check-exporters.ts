/** Checks the configured exporters without starting a server, for `grevy config`. */
import { Worker } from 'node:worker_threads';
import type { ExporterSpec } from '@grevy/broker';
import type { ServerOptions } from '../server-options.js';
import { recordsExporter } from './records-exporter.js';

export interface ExporterCheck {
  readonly specs: readonly ExporterSpec[];
  readonly partitionCount: number;
}

/**
 * Loads and configures each exporter as a start does, and resolves to their warnings. No exporter is opened, so none connects to its
 * target. They run in a thread, so that their timers do not keep the command alive, and their prints stay out of its output.
 * @throws the error with which the start would fail
 */
export async function checkExporters(options: Omit<ServerOptions, 'logger'>): Promise<readonly string[]> {
  const { exporters = [], recordsFile, partitionCount = 1 } = options;
  const specs = recordsFile === undefined ? exporters : [...exporters, recordsExporter(recordsFile, options)];
  if (specs.length === 0) return [];
  const workerData: ExporterCheck = { specs, partitionCount };
  const worker = new Worker(new URL('./check-thread-main.js', import.meta.url), { workerData, stdout: true });
  return new Promise<readonly string[]>((resolve, reject) => {
    let id = '';
    worker.on('error', reject).on('message', (message: string | readonly string[]) => {
      if (typeof message === 'string') id = message;
      else resolve(message);
    });
    worker.once('exit', () => reject(new Error(`Exporter [${id}] has not finished loading or configuring.`)));
  }).finally(() => worker.terminate());
}
