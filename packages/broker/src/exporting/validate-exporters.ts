/** Validates exporters on throwaway instances at the start of a broker that opens its exporters only later (spec 04 §A2). */
import type { Runtime } from '@grevy/protocol';
import { type ExporterLog, exporterLogger } from './exporter-logger.js';
import { ExporterMetricsRegistry } from './exporter-metrics-registry.js';
import type { ExporterSpec } from './exporter-spec.js';
import { configureExporter, loadExporter } from './load-exporter.js';

/**
 * Loads and configures a temporary instance of each exporter.
 * @throws {ExporterLoadError} for the first exporter that cannot be loaded or rejects its configuration
 */
export async function validateExporters(
  specs: readonly ExporterSpec[],
  partitionId: number,
  runtime: Runtime,
  log: ExporterLog = ignore,
): Promise<void> {
  for (const spec of specs) {
    await configureExporter(await loadExporter(spec), spec, {
      partitionId,
      logger: exporterLogger(spec.id, log),
      metrics: new ExporterMetricsRegistry(partitionId),
      runtime,
      setFilter: ignore,
      setBatchLimits: ignore,
    });
  }
}

function ignore(): void {
  // The output is dropped, because the real instance of the exporter logs the same lines.
}
