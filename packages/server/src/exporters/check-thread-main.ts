/**
 * The thread of `checkExporters`. It sends the ID of each exporter before its check, and all warnings at the end. It fails with
 * the error of the first exporter that is unusable.
 */
import { parentPort, workerData } from 'node:worker_threads';
import { type ExporterSpec, validateExporters } from '@grevy/broker';
import { SYSTEM_RUNTIME } from '@grevy/runtime';

const warnings: string[] = [];
for (const spec of workerData as readonly ExporterSpec[]) {
  parentPort?.postMessage(spec.id);
  await validateExporters([spec], 1, SYSTEM_RUNTIME, ({ level, message }) => {
    if (level === 'warn' || level === 'error') warnings.push(message);
  });
}
parentPort?.postMessage(warnings);
