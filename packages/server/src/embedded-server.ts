/**
 * The engine as a library: a broker and a gateway without ports, for clients and workers in the same process. Acknowledged
 * commands are on disk, as with a separate server.
 */
import type { BrokerLogger } from '@grevy/broker';
import { type Logger, SILENT } from '@grevy/gateway';
import { assemble } from './assembly/assemble.js';
import { EngineBackend } from './assembly/engine-backend.js';
import { inProcessFrontend } from './assembly/in-process-frontend.js';
import type { EmbeddedOptions, EmbeddedServer } from './embedded-options.js';
import { withRateLimitedLogs } from './logging/rate-limited-logs.js';

/**
 * Starts an engine without ports inside this process.
 * @throws when the data directory is locked, damaged or of a newer format
 */
export function startEmbedded(options: EmbeddedOptions): Promise<EmbeddedServer> {
  return withRateLimitedLogs({ logger: options.logger ?? ERROR_OUTPUT }, ({ logger }) =>
    assemble(new EngineBackend({ ...options, logger }), inProcessFrontend(options, logger)),
  );
}

const print = (fields: object, message: string): void => console.error(`@grevy/server: ${message}`, fields);
const ERROR_OUTPUT: Logger & BrokerLogger = { ...SILENT, warn: print, error: print };
