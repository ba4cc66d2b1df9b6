/**
 * The Grevy server: a broker with its partitions, a gateway in front of it, and the management endpoints, in one process.
 */
import { assemble } from './assembly/assemble.js';
import { BrokerBackend } from './assembly/broker-backend.js';
import { type DevelopmentHooks, ListeningFrontend } from './assembly/listening-frontend.js';
import { withRateLimitedLogs } from './logging/rate-limited-logs.js';
import { StepTimes } from './metrics/step-times.js';
import type { Server, ServerOptions } from './server-options.js';

/** Starts a server that listens on ports (see `startServer`). */
export function startListening(given: ServerOptions, development?: DevelopmentHooks): Promise<Server> {
  return withRateLimitedLogs(given, (loggers) => {
    const options = { ...given, ...loggers };
    const steps = new StepTimes(options.logger);
    const backend = new BrokerBackend(options, steps);
    return assemble(backend, new ListeningFrontend(options, backend, steps, development));
  });
}
