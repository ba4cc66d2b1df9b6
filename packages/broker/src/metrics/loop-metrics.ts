/** The metrics of a partition's loop: appends in flight, and queued commands (spec 15 §12.1 to §12.3). */
import { CollectedMetrics } from '@grevy/management';
import type { Registry } from '@prometheus-io/client';
import { APPENDS_IN_FLIGHT } from '../limits.js';
import type { LoopStatus } from '../partition/loop-status.js';
import { RAFT_GROUP } from './metric-group.js';

/** Registers the metrics of a partition's processing loop. They are read from the loop's status at each scrape. */
export function registerLoopMetrics(registry: Registry, partition: string, loop: () => LoopStatus): void {
  const metrics = new CollectedMetrics(registry, loop, { partition });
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
    RAFT_GROUP,
  );
  metrics.gauge(
    'atomix_non_committed_entries',
    'Appends that are not durable yet',
    ({ appendsInFlight }) => appendsInFlight,
    RAFT_GROUP,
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
  metrics.series(
    'zeebe_stream_processor_scheduled_command_cache_size',
    'Scheduled commands, such as those of timers, that are on the log and not yet processed',
    ['partitionId', 'intent'],
    ({ scheduledCommands }) =>
      Object.entries(scheduledCommands).map(([intent, count]) => [{ partitionId: partition, intent }, count]),
  );
}
