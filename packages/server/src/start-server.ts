/**
 * Starts a server with ports, or one for this process alone. Each variant is loaded on demand, so a standalone gateway loads
 * neither the engine nor LMDB.
 */
import { prestartExporterWorker } from '@grevy/broker/exporter-worker';
import { EXPORTER_MODULE } from '@grevy/read-model/exporter-module';
import type { EmbeddedOptions, EmbeddedServer } from './embedded-options.js';
import type { Server, ServerOptions } from './server-options.js';

/**
 * Starts a server, which serves once the promise resolves. The health probes respond from the beginning.
 *
 * Without a port the server listens nowhere, and its clients are in the same process.
 * @throws if an option is not supported, a port is taken, or the data directory is locked, damaged or of a newer format
 */
export function startServer(options: ServerOptions): Promise<Server>;
export function startServer(options: EmbeddedOptions): Promise<EmbeddedServer>;
export async function startServer(options: ServerOptions | EmbeddedOptions): Promise<EmbeddedServer> {
  (await import('./check-options.js')).checkOptions(options);
  const endSpare = needsExporterThread(options) ? prestartExporterWorker(EXPORTER_MODULE) : undefined;
  try {
    if ('port' in options) return await (await import('./server.js')).startListening(options);
    return await (await import('./embedded-server.js')).startEmbedded(options);
  } finally {
    await endSpare?.();
  }
}

/**
 * Returns whether the main thread will probably start an exporter thread for the read model. That is the case only for a single
 * broker with one partition and a data directory.
 */
function needsExporterThread(options: ServerOptions | EmbeddedOptions): boolean {
  const { readModel, dataDirectory, partitionCount = 1 } = options;
  const isAlone = !('cluster' in options) || options.cluster === undefined;
  return readModel !== undefined && dataDirectory !== undefined && partitionCount === 1 && isAlone;
}
