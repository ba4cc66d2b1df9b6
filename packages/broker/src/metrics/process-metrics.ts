/** What Node.js says of the process: its memory, event loop and garbage collection. */
import { collectDefaultMetrics, Registry } from 'prom-client';
import { measureEventLoopLag } from './event-loop-lag.js';

/** The monitor of `prom-client` cannot be switched off, so it gets the longest period that timers have. */
const NEVER_MS = 2 ** 31 - 1;

let registry: Registry | undefined;

/**
 * Shared by all brokers of the process, from the first one on: what watches the event loop and the garbage collection cannot be
 * ended, and would keep every broker in memory that had its own.
 */
export function processMetrics(): Registry {
  if (registry === undefined) {
    registry = new Registry();
    collectDefaultMetrics({ register: registry, eventLoopMonitoringPrecision: NEVER_MS });
    measureEventLoopLag(registry);
  }
  return registry;
}
