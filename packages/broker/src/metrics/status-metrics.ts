/** The metrics for back-pressure and exporting, which are read from a partition's status (spec 15 §12.2). */
import { CollectedMetrics, type PartitionStatus } from '@grevy/management';
import { Counter, type Registry } from '@prometheus-io/client';

/** Registers metrics that are read from the partition's status at each scrape. */
export function registerStatusMetrics(
  registry: Registry,
  partition: string,
  status: () => PartitionStatus,
): void {
  const metrics = new CollectedMetrics(registry, status, { partition });
  metrics.counter(
    'zeebe_received_request_count_total',
    'Number of commands from clients, including rejected ones',
    ({ flowControl }) => flowControl.received,
  );
  metrics.counter(
    'zeebe_dropped_request_count_total',
    'Number of commands rejected by back-pressure',
    ({ flowControl }) => flowControl.refused,
  );
  metrics.gauge(
    'zeebe_backpressure_inflight_requests_count',
    'Commands of clients that are accepted and not yet processed',
    ({ flowControl }) => flowControl.inFlight,
  );
  metrics.gauge(
    'zeebe_backpressure_requests_limit',
    'Commands of clients that may be in flight',
    ({ flowControl }) => flowControl.limit,
  );
  metrics.gauge(
    'grevy_waiting_commands',
    'Commands that wait to be processed, whoever sent them',
    ({ waitingCommands }) => waitingCommands,
  );
  const perShedProcess = (name: string, help: string, duration: 'forMs' | 'rejectedForMs'): void =>
    metrics.series(name, help, ['partition', 'tenantId', 'bpmnProcessId', 'reason'], ({ shedStarts = [] }) =>
      shedStarts.map(({ tenantId, bpmnProcessId, reason, [duration]: ms }) => [
        { partition, tenantId, bpmnProcessId, reason },
        ms / 1_000,
      ]),
    );
  perShedProcess(
    'grevy_shed_starts_seconds',
    'Seconds for which back-pressure has been delaying or rejecting the starts of a process',
    'forMs',
  );
  perShedProcess(
    'grevy_rejected_starts_seconds',
    'Seconds for which a gateway has been rejecting the shed starts of a process after they had waited in vain',
    'rejectedForMs',
  );
  registerExporterMetrics(metrics, partition);
}

function registerExporterMetrics(metrics: CollectedMetrics<PartitionStatus>, partition: string): void {
  const perExporter = (
    name: string,
    help: string,
    read: (exporter: PartitionStatus['exporting']['exporters'][number], status: PartitionStatus) => number,
  ): void =>
    metrics.series(name, help, ['exporter', 'partition'], (status) =>
      status.exporting.exporters.map((each) => [{ exporter: each.id, partition }, read(each, status)]),
    );
  perExporter(
    'zeebe_exporter_last_exported_position',
    'Position of the last record that the exporter was given',
    ({ exportedPosition }) => exportedPosition,
  );
  perExporter(
    'zeebe_exporter_last_updated_exported_position',
    'Position that the exporter has acknowledged',
    ({ acknowledgedPosition }) => acknowledgedPosition,
  );
  perExporter(
    'grevy_exporter_lag_records',
    'Durable records that the exporter has not acknowledged',
    ({ acknowledgedPosition }, { confirmedPosition }) =>
      Math.max(confirmedPosition - Math.max(acknowledgedPosition, 0), 0),
  );
  perExporter(
    'grevy_exporter_blocked',
    '1 while the exporter is blocked: its target rejects a record or is down, or the exporter has failed or was disabled',
    ({ blocked, failure, isGivenUp }, { exporting }) =>
      blocked === undefined && (failure ?? exporting.failure) === undefined && isGivenUp !== true ? 0 : 1,
  );
  perExporter(
    'grevy_exporter_lag_share',
    'Lag of the exporter as a fraction of maxLag; at 1 commands are rejected or the exporter is disabled',
    ({ lagShare = 0 }) => lagShare,
  );
  perExporter(
    'grevy_exporter_refused_records',
    'Records that the target has permanently refused since the start; `grevy refused list` shows those that still wait',
    ({ refusedRecords = 0 }) => refusedRecords,
  );
  metrics.series(
    'grevy_exporter_missing',
    '1 for an exporter that is missing from the settings, until its removal is confirmed',
    ['exporter', 'partition'],
    ({ exporting: { missing = [] } }) => missing.map(({ id }) => [{ exporter: id, partition }, 1]),
  );
  metrics.series(
    'zeebe_exporter_events_total',
    'Number of records that exporters were offered, or that none of them wants',
    ['action', 'partition', 'valueType'],
    ({ exporting: { exported, skipped } }) =>
      Object.entries({ exported, skipped }).flatMap(([action, counts]) =>
        Object.entries(counts).map(
          ([valueType, count]) => [{ action, partition, valueType }, count] as const,
        ),
      ),
    Counter,
  );
}
