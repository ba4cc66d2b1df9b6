/** The metrics of the Node.js process: its memory, event loop and garbage collection. */
import { collectDefaultMetrics, Registry } from '@prometheus-io/client';
import { measureEventLoopLag } from './event-loop-lag.js';

/** The library's two monitors of the event loop cannot be switched off, so they get the longest period that a timer allows. */
const NEVER_MS = 2 ** 31 - 1;

let registry: Registry | undefined;

/**
 * Returns the registry that all brokers and gateways of the process share. The observers of the event loop and the garbage collector cannot be
 * stopped, so a registry per broker would keep every broker in memory.
 */
export function processMetrics(): Registry {
  if (registry === undefined) {
    registry = new Registry();
    collectDefaultMetrics({
      register: registry,
      eventLoopMonitoringPrecision: NEVER_MS,
      eventLoopUtilizationTimeout: NEVER_MS,
    });
    for (const kind of ['summary', 'histogram'])
      registry.removeSingleMetric(`nodejs_eventloop_utilization_${kind}`);
    measureEventLoopLag(registry);
  }
  return registry;
}
