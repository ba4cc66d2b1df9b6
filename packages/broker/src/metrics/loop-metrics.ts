/** The metrics of a partition's loop: appends in flight, and queued commands (spec 15 §12.1 to §12.3). */
import { CollectedMetrics } from '@grevy/management';
import { Gauge, type Registry } from 'prom-client';
import { APPENDS_IN_FLIGHT } from '../limits.js';
import type { LoopStatus } from '../partition/loop-status.js';
import { PARTITION_GROUP } from './log-metrics.js';

/** Registers the metrics of a partition's processing loop. They are read from the loop's status at each scrape. */
export function registerLoopMetrics(registry: Registry, partition: string, loop: () => LoopStatus): void {
  const metrics = new CollectedMetrics(registry, loop, { partition });
  const group = { partitionGroupName: PARTITION_GROUP };
  const appended = ({ appendedPosition }: LoopStatus): number => appendedPosition;
  metrics.gauge(
    'zeebe_log_appender_last_appended_position',
    'Position of the last record given to the log',
    appended,
  );
  metrics.gauge(
    'atomix_partition_raft_append_index',
    'Position of the last record given to the log',
    appended,
    group,
  );
  metrics.gauge(
    'atomix_non_committed_entries',
    'Appends that are not durable yet',
    ({ appendsInFlight }) => appendsInFlight,
    group,
  );
  metrics.counter('zeebe_try_to_append_total', 'Number of appends', ({ triedAppends }) => triedAppends);
  metrics.counter(
    'zeebe_deferred_append_count_total',
    'Number of times that the partition had to wait for the appends before',
    ({ deferredAppends }) => deferredAppends,
  );
  metrics.gauge(
    'zeebe_backpressure_inflight_append_count',
    'Appends that are not durable yet',
    ({ appendsInFlight }) => appendsInFlight,
  );
  metrics.gauge('zeebe_backpressure_append_limit', 'Appends that may be in flight', () => APPENDS_IN_FLIGHT);
  metrics.gauge(
    'zeebe_sequencer_queue_size',
    'Commands that are not on the log yet',
    ({ incomingCommands }) => incomingCommands,
  );
  new Gauge({
    name: 'zeebe_stream_processor_scheduled_command_cache_size',
    help: 'Scheduled commands, such as those of timers, that are on the log and not yet processed',
    labelNames: ['partitionId', 'intent'],
    registers: [registry],
    collect() {
      for (const [intent, count] of Object.entries(loop().scheduledCommands)) {
        this.set({ partitionId: partition, intent }, count);
      }
    },
  });
}
