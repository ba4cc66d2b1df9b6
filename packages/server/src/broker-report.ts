/** What a broker reports about itself for `GET /v2/grevy/cluster`. */
import type { Broker, Transfers } from '@grevy/broker';
import type { JoinedCluster } from '@grevy/cluster';
import {
  exporterProblem,
  type ExporterStatus,
  type ExportingStatus,
  type RefusedRecordsFile,
} from '@grevy/management';
import type { BrokerReport, ExporterReport } from '@grevy/rest';
import type { ServerExport } from './postgresql/server-export.js';
import type { BrokerProblems } from './problems/broker-problems.js';

export interface ReportingBroker {
  readonly broker: Broker;
  readonly nodeId: number;
  readonly neededDiskBytes: number;
  readonly postgresql?: Pick<ServerExport, 'reportsOf'> | undefined;
  readonly problems?: Pick<BrokerProblems, 'list'> | undefined;
  readonly transfers?: Pick<Transfers, 'running'>;
  readonly heartbeats?: JoinedCluster['heartbeats'];
  refusedRecords(): Promise<readonly RefusedRecordsFile[]> | undefined;
}

export async function brokerReport(reporting: ReportingBroker): Promise<BrokerReport> {
  const { broker, nodeId } = reporting;
  const files = (await reporting.refusedRecords()) ?? [];
  await refreshStatuses(broker);
  return {
    nodeId,
    disk: diskOf(reporting),
    change: await changeOf(broker),
    problems: (await reporting.problems?.list()) ?? [],
    transfers: reporting.transfers?.running ?? [],
    snapshotTransfers: (reporting.heartbeats?.() ?? []).flatMap((heartbeat) =>
      heartbeat.partitions.flatMap(({ transfer }) =>
        transfer === undefined ? [] : { nodeId: heartbeat.nodeId, transfer },
      ),
    ),
    heardBrokerIds: reporting.heartbeats?.().map((heartbeat) => heartbeat.nodeId),
    replicas: broker.partitions.map((partition) => {
      const { health, confirmedPosition, exporting } = partition.status;
      const exporters = exporting.exporters.map((exporter) => ({
        exporterId: exporter.id,
        state: exporterState(exporter, exporting),
        lag: Math.max(0, confirmedPosition - Math.max(0, exporter.acknowledgedPosition)),
        unresolvedRecords: exporter.unresolvedRecords,
      }));
      return {
        partitionId: partition.partitionId,
        health,
        position: confirmedPosition,
        exporters: [...exporters, ...(reporting.postgresql?.reportsOf(partition) ?? [])],
      };
    }),
    refusedRecords: files.map(({ partitionId, exporterId, records }) => ({
      partitionId,
      exporterId,
      records,
    })),
  };
}

/**
 * Refreshes the status of each partition. Failures are ignored, because the last status of a thread that has ended stays valid.
 */
export async function refreshStatuses({ partitions }: Broker): Promise<void> {
  await Promise.allSettled(partitions.map(async (partition) => partition.refreshStatus?.()));
}

export function diskOf({ broker, neededDiskBytes }: ReportingBroker): BrokerReport['disk'] {
  const freeBytes = broker.freeDiskBytes;
  return freeBytes === undefined ? undefined : { freeBytes, neededBytes: neededDiskBytes };
}

async function changeOf({ configuration }: Broker): Promise<string | undefined> {
  const { pendingChange } = configuration.current;
  if (pendingChange === undefined) return undefined;
  const { formatCurrentStep } = await import('@grevy/scaling/changes');
  return formatCurrentStep(pendingChange.completed.length, pendingChange.pending);
}

function exporterState(exporter: ExporterStatus, exporting: ExportingStatus): ExporterReport['state'] {
  if (exporterProblem(exporter, exporting) !== undefined)
    return exporter.blocked === undefined ? 'STOPPED' : 'BLOCKED';
  return exporting.phase === 'CLOSED' ? 'STOPPED' : exporting.phase;
}
