/**
 * Starts a server that listens, or one for this process alone. Each is loaded when it is started: a gateway without a broker
 * carries neither engine nor LMDB.
 */
import { prestartExporterWorker } from '@grevy/broker/exporter-worker';
import { EXPORTER_MODULE } from '@grevy/read-model/exporter-module';
import type { EmbeddedOptions, EmbeddedServer } from './embedded-options.js';
import type { Server, ServerOptions } from './server-options.js';

/**
 * Starts everything; it serves when the promise resolves. The probes answer from the beginning.
 *
 * Without a port the server listens nowhere: its clients are in the same process.
 * @throws when an option is not supported, a port is taken, or the data directory is locked, damaged or of a newer format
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

/** Whether this thread is likely to start one for the read model. Partitions on other threads start their own, and replicas none. */
function needsExporterThread(options: ServerOptions | EmbeddedOptions): boolean {
  const { readModel, dataDirectory, partitionCount = 1 } = options;
  const isAlone = !('cluster' in options) || options.cluster === undefined;
  return readModel !== undefined && dataDirectory !== undefined && partitionCount === 1 && isAlone;
}
