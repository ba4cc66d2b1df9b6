/**
 * `/actuator/exporting/remove` and `/actuator/exporting/accept-gap`: the two requests by which an operator agrees that an
 * exporter does not get some records (ADR 45).
 */
import { NO_CONTENT, NOT_FOUND, NOT_STARTED, type Endpoint, problem } from '../endpoint.js';
import type { ManagedBroker } from '../managed-broker.js';
import type { BrokerExporters, ClusterExporters, ManagedCluster } from '../managed-cluster.js';
import type { ExporterConsent } from '../partition-operation.js';

/** The endpoint ID for requests from this machine. Other machines need the endpoint `exporting`. */
export const LOCAL_CONSENT_ID = 'local-exporter-consent';

const PATHS: readonly (readonly [ExporterConsent['kind'], string])[] = [
  ['remove-exporter', '/actuator/exporting/remove'],
  ['accept-exporter-gap', '/actuator/exporting/accept-gap'],
];

export function exportersHere({ exporterIds = [], partitions }: ManagedBroker): BrokerExporters {
  const statuses = partitions.map(({ status }) => status.exporting);
  return {
    configured: exporterIds,
    missing: statuses.flatMap(({ missing = [] }) => missing.map(({ id }) => id)),
    atGap: statuses.flatMap(({ exporters }) =>
      exporters.flatMap(({ id, gapAfter }) => (gapAfter === undefined ? [] : id)),
    ),
  };
}

export function exporterConsents(
  broker: () => ManagedBroker | undefined,
  cluster: () => ManagedCluster | undefined,
  isEnabled: (id: string) => boolean,
): readonly Endpoint[] {
  return PATHS.map(([kind, path]) => ({
    id: LOCAL_CONSENT_ID,
    path,
    methods: ['POST'],
    async answer({ below, query, isLocal }) {
      if (below.length > 0 || (!isLocal && !isEnabled('exporting'))) return NOT_FOUND;
      const exporterId = query.get('exporter');
      if (exporterId === null) return problem(400, 'Name the exporter with ?exporter=ID.');
      const running = broker();
      if (running === undefined) return NOT_STARTED;
      const consent = { kind, exporterId };
      const exporters = await cluster()?.exporters();
      const obstacle = obstacleTo(
        consent,
        exporters ?? { brokers: [exportersHere(running)], isComplete: true },
      );
      if (obstacle !== undefined) return problem(409, `${obstacle} Nothing was changed.`);
      await (cluster() ?? running).operateAll(consent);
      return NO_CONTENT;
    },
  }));
}

function obstacleTo(
  { kind, exporterId }: ExporterConsent,
  { brokers, isComplete }: ClusterExporters,
): string | undefined {
  const is = (state: keyof BrokerExporters) => brokers.some((broker) => broker[state].includes(exporterId));
  if (kind === 'accept-exporter-gap')
    return is('atGap') ? undefined : `No exporter '${exporterId}' has stopped at a gap.`;
  // A broker that still has the exporter would start it as a new one after a failover, with a gap.
  if (is('configured'))
    return `The exporter '${exporterId}' is still configured. Remove it from the settings of every broker, and restart them.`;
  if (!isComplete)
    return `A broker does not respond or runs an older version, and may still have the exporter '${exporterId}'. Repeat the request when all brokers are up and upgraded.`;
  return is('missing') ? undefined : `No exporter '${exporterId}' is missing from the settings.`;
}
