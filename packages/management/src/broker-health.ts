/** What `/health` and the component `brokerStatus` of `/actuator/health` say, with the reasons when it is down. */
import type { RefusedRecordsFile } from './endpoints/refused-records.js';
import type { ManagedRules } from './endpoints/rules.js';
import { exporterProblem } from './exporting-status.js';
import { upOrDown, type ComponentHealth } from './health-component.js';
import type { ManagedBroker } from './managed-broker.js';

export interface PostgresqlProblem {
  readonly partitionId: number;
  /** The reason why the export to PostgreSQL is stuck. It is a fixed sentence that quotes neither data nor settings. */
  readonly reason: string;
}

export interface ObservedBroker {
  /** Returns the broker, or undefined until it has started. */
  broker(): ManagedBroker | undefined;
  /** Returns why a read model of this broker currently cannot be written or read, or undefined if there is no failure. */
  readModelFailure?(): string | undefined;
  /** Returns why the export of the history to PostgreSQL is stuck, or undefined if that export is not configured. */
  postgresqlProblems?(): readonly PostgresqlProblem[] | undefined;
  /** The rules of the installation, or undefined for a server that follows only its own options. */
  readonly rules?: ManagedRules | undefined;
  /** The files of this broker that hold refused records. */
  ownRefusedRecords?(): Promise<readonly RefusedRecordsFile[]> | undefined;
}

export function isBrokerReady({ broker, rules }: ObservedBroker): boolean {
  return broker()?.isReady === true && rules?.obstacle === undefined;
}

export async function brokerHealth(observed: ObservedBroker): Promise<ComponentHealth> {
  const broker = observed.broker();
  if (broker === undefined) return upOrDown(false);
  // The exporters' status must be read before the files of refused records. An exporter first writes a refused record to its
  // file, and then stops being blocked. In the opposite order, this check could miss both signs of the problem.
  const { isHealthy, stalls = [] } = broker;
  const exporters = exporterProblems(broker);
  const hungPartitions = broker.partitions
    .filter(({ status }) => status.isThreadHung === true)
    .map(({ partitionId }) => partitionId);
  const readModel = observed.readModelFailure?.();
  const postgresql = observed.postgresqlProblems?.() ?? [];
  const refusedRecords = ((await observed.ownRefusedRecords?.()) ?? []).map(
    ({ partitionId, exporterId, records }) => ({ partitionId, exporterId, records }),
  );
  const rules = observed.rules?.obstacle;
  const details = {
    ...(rules === undefined ? {} : { rules }),
    ...(stalls.length === 0 ? {} : { stalls }),
    ...(hungPartitions.length === 0 ? {} : { hungPartitions }),
    ...(exporters.length === 0 ? {} : { exporters }),
    ...(refusedRecords.length === 0 ? {} : { refusedRecords }),
    ...(readModel === undefined ? {} : { readModel }),
    ...(postgresql.length === 0 ? {} : { postgresql }),
  };
  return Object.keys(details).length === 0 ? upOrDown(isHealthy) : { status: 'DOWN', details };
}

/**
 * Lists the exporters that have a problem. The target's error messages are left out, because they may quote a record, and anybody
 * who reaches the port can read the health.
 */
function exporterProblems({ partitions }: ManagedBroker): readonly object[] {
  return partitions.flatMap(({ partitionId, status: { exporting } }) =>
    exporting.exporters
      .filter((exporter) => exporterProblem(exporter, exporting) !== undefined)
      .map(({ id, blocked }) => ({
        partitionId,
        exporterId: id,
        state: blocked === undefined ? 'STOPPED' : 'BLOCKED',
      })),
  );
}
