/**
 * The thread of `checkExporters`. It sends the ID of each exporter before its check, and all warnings at the end. It fails with
 * the error of the first exporter that is unusable.
 */
import { parentPort, workerData } from 'node:worker_threads';
import { validateExporters } from '@grevy/broker';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import type { ExporterCheck } from './check-exporters.js';

const { specs, partitionCount } = workerData as ExporterCheck;
const warnings = new Set<string>();
for (const spec of specs) {
  parentPort?.postMessage(spec.id);
  for (let partitionId = 1; partitionId <= partitionCount; partitionId++)
    await validateExporters([spec], partitionId, SYSTEM_RUNTIME, ({ level, message }) => {
      if (level === 'warn' || level === 'error') warnings.add(message);
    });
}
parentPort?.postMessage([...warnings]);
