/** What Node.js says of the process: its memory, event loop and garbage collection. */
import { collectDefaultMetrics, Registry } from 'prom-client';

let registry: Registry | undefined;

/**
 * Shared by all brokers of the process, from the first one on: what watches the event loop and the garbage collection cannot be
 * ended, and would keep every broker in memory that had its own.
 */
export function processMetrics(): Registry {
  if (registry === undefined) {
    registry = new Registry();
    collectDefaultMetrics({ register: registry });
  }
  return registry;
}
