/** The metrics of the Node.js process: its memory, event loop and garbage collection. */
import { collectDefaultMetrics, Registry } from 'prom-client';
import { measureEventLoopLag } from './event-loop-lag.js';

/** The event loop monitor of `prom-client` cannot be switched off, so it gets the longest sampling period that a timer allows. */
const NEVER_MS = 2 ** 31 - 1;

let registry: Registry | undefined;

/**
 * Returns the registry that all brokers of the process share. The observers of the event loop and the garbage collector cannot be
 * stopped, so a registry per broker would keep every broker in memory.
 */
export function processMetrics(): Registry {
  if (registry === undefined) {
    registry = new Registry();
    collectDefaultMetrics({ register: registry, eventLoopMonitoringPrecision: NEVER_MS });
    measureEventLoopLag(registry);
  }
  return registry;
}
