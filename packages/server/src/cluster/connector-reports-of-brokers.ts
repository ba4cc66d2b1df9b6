/**
 * Stores the reports of the connectors on every broker, so that each gateway can show them as long as any broker is up (ADR 160).
 */
import type { BrokerRequests } from '@grevy/cluster';
import type { Runtime } from '@grevy/protocol';
import type { AgedConnectorReport, ConnectorReportStore } from '@grevy/rest';
import { askAllBrokers } from './cluster-state.js';

export function connectorReportsOfBrokers(requests: BrokerRequests, runtime: Runtime): ConnectorReportStore {
  return {
    async put(report) {
      await askAllBrokers(requests, runtime, { kind: 'connector-report', report });
    },
    async list() {
      const lists = await askAllBrokers<readonly AgedConnectorReport[]>(requests, runtime, {
        kind: 'connector-reports',
      });
      const oldestFirst = lists.flat().sort((one, other) => other.ageMs - one.ageMs);
      return [...new Map(oldestFirst.map((report) => [report.id, report])).values()];
    },
  };
}
