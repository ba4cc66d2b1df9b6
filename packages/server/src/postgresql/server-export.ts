/** Connects the PostgreSQL export to a server's partitions and read model files, and reports its state (ADR 239). */
import type { Broker, BrokerLogger } from '@grevy/broker';
import { type HostedPartition, PostgresqlExport } from '@grevy/exporter-postgresql';
import type { ExportSettings } from '@grevy/exporter-postgresql/settings';
import type { PostgresqlProblem } from '@grevy/management';
import { FULL_ACCESS } from '@grevy/protocol';
import type { ReadModel, StartedReadModel } from '@grevy/read-model';
import type { ExporterReport } from '@grevy/rest';

type Partition = Broker['partitions'][number];

const EXPORTER_ID = 'postgresql';

export class ServerExport {
  readonly #export: PostgresqlExport;
  /** The running broker and its read model, or undefined until the broker has started. */
  #running: { readonly broker: Broker; readonly readModel: ReadModel } | undefined;

  /** @param isHeld whether nothing is exported before `configure`, because the masks may still change */
  constructor(
    settings: ExportSettings,
    logger: BrokerLogger,
    private isHeld = false,
  ) {
    this.#export = new PostgresqlExport(settings, {
      partitions: () =>
        this.#running === undefined || this.isHeld ? [] : hostedPartitions(this.#running.broker),
      installation: async () => this.#running?.readModel.ask('feed-installation', {}, FULL_ACCESS),
      log: ({ level, partitionId, message }) =>
        logger[level]({ exporter: EXPORTER_ID, partitionId }, message),
    });
  }

  /**
   * Lets the export read a read model's file until the returned read model is closed.
   * @param partitionId undefined for a file with all partitions
   */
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

  async configure(settings: ExportSettings): Promise<void> {
    await this.#export.configure(settings);
    this.isHeld = false;
  }

  problems(): readonly PostgresqlProblem[] {
    return (this.#running?.broker.partitions ?? []).flatMap(({ partitionId }) => {
      const reason = this.#export.reportOf(partitionId)?.problem;
      return reason === undefined ? [] : [{ partitionId, reason }];
    });
  }

  /** Reports the export like an exporter, for the Cluster page. A follower reports nothing, because only a leader exports. */
  reportsOf(partition: Partition): readonly ExporterReport[] {
    if (partition.status.isFollower === true) return [];
    const isBlocked = this.#export.reportOf(partition.partitionId)?.problem !== undefined;
    return [
      { exporterId: EXPORTER_ID, state: isBlocked ? 'BLOCKED' : 'EXPORTING', lag: this.#lagOf(partition) },
    ];
  }

  /** Closes the export. The partitions must be closed first, so that their last changes are exported. */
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
    const gauge = (name: string, help: string, read: (partition: Partition) => number | boolean): void =>
      broker.metrics.partitionGauge(name, help, (partition) => Number(read(partition)));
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

/**
 * Describes the broker's partitions for the export. A recovering partition does not count as a leader, because it does not know
 * the end of its log yet.
 */
function hostedPartitions({ partitions, configuration }: Broker): readonly HostedPartition[] {
  return partitions.map(({ partitionId, status: { isFollower, health, confirmedPosition } }) => ({
    partitionId,
    isLeader: isFollower !== true && (health === 'HEALTHY' || health === 'UNHEALTHY'),
    logEnd: confirmedPosition,
    partitionCount: configuration.current.partitions.length,
  }));
}
