/** `/actuator/health` and its groups: health as a JSON tree (spec 01 §8.7). */
import { getHeapStatistics } from 'node:v8';
import type { Timer } from '@grevy/protocol';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { brokerHealth, isBrokerReady, type ObservedBroker } from '../broker-health.js';
import { HEALTH_SAMPLE_PERIOD_MS, MAX_FORGIVEN_DOWNTIME_MS } from '../limits.js';
import { json, NOT_FOUND, type Endpoint, type ManagementResponse } from '../endpoint.js';
import { aggregated, upOrDown, type ComponentHealth, type HealthCheck } from '../health-component.js';
import { SampledHealth } from '../sampled-health.js';

export type GatewayState = 'INITIAL' | 'STARTING' | 'RUNNING' | 'SHUTDOWN';

export interface ObservedServer extends ObservedBroker {
  gatewayState(): GatewayState;
}

/** Free share of the heap below which memory counts as down. */
const LITTLE_MEMORY = 0.1;
const HARDLY_ANY_MEMORY = 0.01;

export interface ActuatorHealth {
  readonly endpoint: Endpoint;
  /** Stops the background sampling of the health checks. */
  close(): void;
}

export function actuatorHealth(server: ObservedServer): ActuatorHealth {
  const checks = checksOf(server);
  const sampled = Object.entries({
    gatewayClusterAwareness: checks.gatewayClusterAwareness,
    gatewayPartitionLeaderAwareness: checks.gatewayPartitionLeaderAwareness,
    memory: () => memory(HARDLY_ANY_MEMORY),
  }).map(
    ([name, check]) =>
      [
        livenessName(name),
        new SampledHealth(name, check, MAX_FORGIVEN_DOWNTIME_MS, () => SYSTEM_RUNTIME.monotonicMs()),
      ] as const,
  );
  let timer: Timer;
  const sampleLater = (): void => {
    timer = SYSTEM_RUNTIME.after(HEALTH_SAMPLE_PERIOD_MS, () => {
      for (const [, health] of sampled) health.sample();
      sampleLater();
    });
  };
  sampleLater();
  const liveness = () => Object.fromEntries(sampled.map(([name, health]) => [name, health.health()]));
  const all = async () => ({
    ...Object.fromEntries(Object.entries(checks).map(([name, check]) => [name, check()])),
    brokerStatus: await brokerHealth(server),
    ...liveness(),
  });
  const answer = async (group: string): Promise<ManagementResponse> => {
    switch (group) {
      case '':
        return formatHealth(await all(), { groups: ['liveness', 'readiness', 'startup'] });
      case 'startup':
        return formatStatus([checks.gatewayStarted(), checks.brokerStartup()]);
      case 'readiness':
        return formatStatus([checks.gatewayStarted(), checks.brokerReady()]);
      // Docker Compose files and Camunda Process Test wait until the health group `status` is up before they send requests (spec
      // 33 §8).
      case 'status':
        return formatStatus([checks.gatewayStarted(), checks.brokerReady(), await brokerHealth(server)]);
      case 'liveness':
        return formatHealth(liveness(), {});
      default:
        return NOT_FOUND;
    }
  };
  return {
    endpoint: {
      id: 'health',
      path: '/actuator/health',
      isMonitoring: true,
      methods: ['GET'],
      answer: ({ below }) => answer(below.join('/')),
    },
    close: () => timer.cancel(),
  };
}

function checksOf(server: ObservedServer) {
  const { broker, gatewayState } = server;
  return {
    gatewayStarted: () => ({ status: STATUS_OF_GATEWAY[gatewayState()] }),
    gatewayClusterAwareness: () => upOrDown((broker()?.bus.topology()?.brokers.length ?? 0) > 0),
    gatewayPartitionLeaderAwareness: () =>
      upOrDown(
        broker()
          ?.bus.topology()
          ?.brokers.some(({ partitions }) => partitions.some(({ leader }) => leader)) ?? false,
      ),
    memory: () => memory(LITTLE_MEMORY),
    brokerStartup: () => upOrDown(broker() !== undefined),
    brokerReady: () => upOrDown(isBrokerReady(server)),
  } satisfies Readonly<Record<string, HealthCheck>>;
}

const STATUS_OF_GATEWAY = {
  INITIAL: 'DOWN',
  STARTING: 'DOWN',
  RUNNING: 'UP',
  SHUTDOWN: 'OUT_OF_SERVICE',
} as const;

function memory(threshold: number): ComponentHealth {
  const { used_heap_size: used, heap_size_limit: limit } = getHeapStatistics();
  return { ...upOrDown(1 - used / limit >= threshold), details: { threshold } };
}

function formatHealth(
  components: Readonly<Record<string, ComponentHealth>>,
  rest: object,
): ManagementResponse {
  const status = aggregated(Object.values(components));
  return json({ status, components, ...rest }, statusCode(status));
}

function formatStatus(components: readonly ComponentHealth[]): ManagementResponse {
  const status = aggregated(components);
  return json({ status }, statusCode(status));
}

function statusCode(status: string): number {
  return status === 'UP' || status === 'UNKNOWN' ? 200 : 503;
}

function livenessName(name: string): string {
  return `liveness${name.charAt(0).toUpperCase()}${name.slice(1)}`;
}
