/** Serves the health probes and metrics of a connector runtime, at the same paths as a broker (ADR 160). */
import { once } from 'node:events';
import { createServer } from 'node:http';
import { messageOf } from '@grevy/protocol/message-of';
import type { EventCount, ListenerStatus } from './inbound/inbound-options.js';
import { type Endpoint, formatEndpoint } from '@grevy/runtime/outgoing/host-pattern';

export interface ManagedConnectors {
  /**
   * Whether the runtime is ready. Listeners that are down do not affect this, because one faulty model must not take all other
   * webhooks out of service.
   */
  readonly isReady: boolean;
  readonly listeners: readonly ListenerStatus[];
  readonly eventCounts: readonly EventCount[];
}

export interface ManagementServer {
  readonly endpoint: Endpoint;
  close(): Promise<void>;
}

type Response = readonly [status: number, contentType: string, body: string];
type Sample = readonly [labels: Readonly<Record<string, string>>, value: number];

/**
 * Starts the HTTP server for health probes and metrics.
 * @throws TypeError if the port cannot be opened
 */
export async function openManagementServer(
  { host, port }: Endpoint,
  connectors: ManagedConnectors,
): Promise<ManagementServer> {
  const server = createServer(({ url = '' }, response) => {
    const [status, contentType, body] = responseTo(url.replace(/\?.*/, ''), connectors);
    response.writeHead(status, { 'content-type': contentType }).end(body);
  });
  try {
    await once(server.listen(port, host), 'listening');
  } catch (error) {
    throw new TypeError(
      `Probes and metrics cannot listen on ${formatEndpoint({ host, port })}: ${messageOf(error)}. Choose another address with --management-host and --management-port.`,
      { cause: error },
    );
  }
  const address = server.address();
  return {
    endpoint: { host, port: typeof address === 'object' && address !== null ? address.port : port },
    async close() {
      const closed = new Promise((resolve) => server.close(resolve));
      server.closeAllConnections();
      await closed;
    },
  };
}

function responseTo(path: string, connectors: ManagedConnectors): Response {
  switch (path) {
    case '/actuator/health/liveness':
      return healthOf(true);
    case '/actuator/health':
    case '/actuator/health/readiness':
    case '/ready':
      return healthOf(connectors.isReady);
    case '/actuator/prometheus':
      return [200, 'text/plain; version=0.0.4; charset=utf-8', metricsOf(connectors)];
    default:
      return [
        404,
        'text/plain',
        'There are /actuator/health/liveness, /actuator/health/readiness and /actuator/prometheus.\n',
      ];
  }
}

function healthOf(isUp: boolean): Response {
  return [isUp ? 200 : 503, 'application/json', JSON.stringify({ status: isUp ? 'UP' : 'DOWN' })];
}

function metricsOf({ isReady, listeners, eventCounts }: ManagedConnectors): string {
  const states = listeners.map(
    ({ type, tenantId, processDefinitionId, elements: [first], problem }): Sample => [
      {
        type,
        tenant: tenantId,
        process: processDefinitionId,
        element: first?.elementId ?? '',
        version: String(first?.version),
      },
      Number(problem === undefined),
    ],
  );
  const events = eventCounts.map(({ type, tenantId, processDefinitionId, outcome, count }): Sample => [
    { type, tenant: tenantId, process: processDefinitionId, outcome: outcome.toLowerCase() },
    count,
  ]);
  return [
    family('grevy_connectors_ready', 'gauge', 'Whether the connectors reach the gateway.', [
      [{}, Number(isReady)],
    ]),
    family('grevy_connectors_inbound_up', 'gauge', 'Whether an inbound connector listens.', states),
    family('grevy_connectors_inbound_events_total', 'counter', 'Events of inbound connectors.', events),
    family('process_resident_memory_bytes', 'gauge', 'Resident memory in bytes.', [
      [{}, process.memoryUsage.rss()],
    ]),
  ].join('');
}

function family(name: string, type: 'gauge' | 'counter', help: string, samples: readonly Sample[]): string {
  const lines = samples.map(([labels, value]) => {
    const pairs = Object.entries(labels).map(
      ([label, text]) => `${label}="${text.replace(/["\\]/g, '\\$&').replaceAll('\n', '\\n')}"`,
    );
    return `${name}${pairs.length === 0 ? '' : `{${pairs.join(',')}}`} ${value}\n`;
  });
  return `# HELP ${name} ${help}\n# TYPE ${name} ${type}\n${lines.join('')}`;
}
