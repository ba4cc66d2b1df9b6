/** Exports the histories of a run to a real PostgreSQL, in the steps of the exporter's thread. */
import type { Projection } from '@grevy/read-model';
import { ChangeFeed } from '@grevy/read-model/change-feed';
import { Connection } from '../../../exporters/postgresql/src/connection/connection.js';
import { PartitionExport } from '../../../exporters/postgresql/src/partition/partition-export.js';
import { HISTORY_TABLES } from '../../../exporters/postgresql/src/schema/history-tables.js';
import { installSchema } from '../../../exporters/postgresql/src/schema/install-schema.js';
import { type ExportSettings, exportSettings } from '../../../exporters/postgresql/src/settings.js';

export class PostgresqlCopy {
  readonly #exports = new Map<number, PartitionExport>();

  private constructor(
    private readonly settings: ExportSettings,
    private readonly connection: Connection,
  ) {}

  /** Begins with an empty schema. */
  static async open(url: string, maskedVariables: readonly string[]): Promise<PostgresqlCopy> {
    const settings = exportSettings({ url, maskedVariables, maxOutageMs: null });
    const connection = await Connection.open(settings.connection);
    await connection.query(`DROP SCHEMA IF EXISTS ${settings.schema} CASCADE`);
    await installSchema(connection, settings.schema);
    return new PostgresqlCopy(settings, connection);
  }

  /** The first call copies the whole history, and later calls export its changes. */
  async catchUp(projections: readonly Projection[]): Promise<void> {
    for (const { partitionId, position, tables } of projections) {
      const exporter = this.#exports.getOrInsertComputed(
        partitionId,
        () =>
          new PartitionExport(new ChangeFeed(tables.database, partitionId), {
            settings: this.settings,
            log: () => undefined,
            installationOfFirstPartition: () => this.#exports.get(1)?.feed.state()?.installation,
          }),
      );
      const role = { isLeader: true, logEnd: position, partitionCount: projections.length };
      while ((await exporter.step(async () => this.connection, role)) === 'more');
      if (exporter.exportedPosition !== position)
        throw new Error(
          `Partition ${partitionId} is exported up to ${exporter.exportedPosition}, not ${position}.`,
        );
      // The exporter itself does this only after some seconds of real time, and retention waits for it.
      exporter.feed.acknowledge(position, 'FOLLOWING');
    }
  }

  async rows(): Promise<readonly string[]> {
    const selects = Object.keys(HISTORY_TABLES).map(
      (table) => `SELECT '${table} ' || to_jsonb(t)::text AS line FROM ${this.settings.schema}.${table} t`,
    );
    const rows = await this.connection.query<{ line: string }>(`${selects.join(' UNION ALL ')} ORDER BY 1`);
    return rows.map(({ line }) => line);
  }

  close(): void {
    this.connection.close();
  }
}
