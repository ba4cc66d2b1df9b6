/** The export of a server's history to PostgreSQL: which partitions and files it gets, and what the server shows of it (ADR 239). */
import type { Broker, BrokerLogger } from '@grevy/broker';
import { type HostedPartition, PostgresqlExport } from '@grevy/exporter-postgresql';
import type { ExportSettings } from '@grevy/exporter-postgresql/settings';
import type { PostgresqlProblem } from '@grevy/management';
import { FULL_ACCESS } from '@grevy/protocol';
import type { ReadModel, StartedReadModel } from '@grevy/read-model';
import type { ExporterReport } from '@grevy/rest';
import { Gauge } from 'prom-client';

type Partition = Broker['partitions'][number];

const EXPORTER_ID = 'postgresql';

export class ServerExport {
  readonly #export: PostgresqlExport;
  /** Undefined until the broker has started. */
  #running: { readonly broker: Broker; readonly readModel: ReadModel } | undefined;

  constructor(settings: ExportSettings, logger: BrokerLogger) {
    this.#export = new PostgresqlExport(settings, {
      partitions: () => (this.#running === undefined ? [] : hostedPartitions(this.#running.broker)),
      installation: async () => this.#running?.readModel.ask('feed-installation', {}, FULL_ACCESS),
      log: ({ level, partitionId, message }) =>
        logger[level]({ exporter: EXPORTER_ID, partitionId }, message),
    });
  }

  /** The export reads the file until the returned read model is closed. @param partitionId undefined for a file with all partitions */
  follow(started: StartedReadModel, partitionId: number | undefined): StartedReadModel {
    const { file } = started;
    this.#export.attach({ file, partitionId });
    const close = async (): Promise<void> => {
      await this.#export.detach(file);
      await started.close();
    };
    return { ...started, close };
  }

  start(broker: Broker, readModel: ReadModel): void {
    this.#running = { broker, readModel };
    this.#registerMetrics(broker);
  }

  problems(): readonly PostgresqlProblem[] {
    return (this.#running?.broker.partitions ?? []).flatMap(({ partitionId }) => {
      const reason = this.#export.reportOf(partitionId)?.problem;
      return reason === undefined ? [] : [{ partitionId, reason }];
    });
  }

  /** As the Cluster page lists exporters. Only a leader exports. */
  reportsOf(partition: Partition): readonly ExporterReport[] {
    if (partition.status.isFollower === true) return [];
    const isBlocked = this.#export.reportOf(partition.partitionId)?.problem !== undefined;
    return [
      { exporterId: EXPORTER_ID, state: isBlocked ? 'BLOCKED' : 'EXPORTING', lag: this.#lagOf(partition) },
    ];
  }

  /** Close the partitions first, so that their last changes are exported. */
  close(): Promise<void> {
    return this.#export.close();
  }

  #lagOf({ partitionId, status }: Partition): number {
    return Math.max(
      status.confirmedPosition - (this.#export.reportOf(partitionId)?.exportedPosition ?? 0),
      0,
    );
  }

  #registerMetrics(broker: Broker): void {
    const gauge = (name: string, help: string, read: (partition: Partition) => number | boolean): void => {
      new Gauge({
        name,
        help,
        labelNames: ['partition'],
        registers: [broker.metrics.registry],
        collect() {
          this.reset();
          for (const partition of broker.partitions)
            this.set({ partition: String(partition.partitionId) }, Number(read(partition)));
        },
      });
    };
    gauge(
      'grevy_postgresql_blocked',
      '1 while the export to PostgreSQL fails',
      ({ partitionId }) => this.#export.reportOf(partitionId)?.problem !== undefined,
    );
    gauge(
      'grevy_postgresql_copying',
      '1 while the whole history is being copied to PostgreSQL',
      ({ partitionId }) => this.#export.reportOf(partitionId)?.isCopying === true,
    );
    gauge(
      'grevy_postgresql_lag_records',
      'Number of confirmed records whose changes PostgreSQL does not have yet',
      (partition) => this.#lagOf(partition),
    );
  }
}

/** A partition that is recovering does not know the end of its log yet. */
function hostedPartitions({ partitions, configuration }: Broker): readonly HostedPartition[] {
  return partitions.map(({ partitionId, status: { isFollower, health, confirmedPosition } }) => ({
    partitionId,
    isLeader: isFollower !== true && (health === 'HEALTHY' || health === 'UNHEALTHY'),
    logEnd: confirmedPosition,
    partitionCount: configuration.current.partitions.length,
  }));
}
