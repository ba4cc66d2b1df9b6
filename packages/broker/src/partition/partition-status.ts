/**
 * The status of a partition's leader, as management endpoints and metrics show it. The status of its exporters is reported
 * separately.
 */
import type { PartitionStatus } from '@grevy/management';
import type { Partition } from './partition.js';

export type ProcessingStatus = Omit<PartitionStatus, 'exporting' | 'exportersHealthy'>;

export function statusOfLeader(partition: Partition): ProcessingStatus {
  const { state } = partition.engine;
  const { shedStarts } = partition;
  const { hold } = state.imports.status;
  return {
    health: partition.health,
    ...(hold !== 'NONE' && { hold: hold === 'EXPORT' ? hold : 'IMPORT' }),
    ...(partition.isCommitOverdue && { isCommitOverdue: true }),
    phase: partition.phase,
    checkpoint: partition.checkpointStatus,
    flowControl: partition.flowControl,
    ...(shedStarts.length > 0 && { shedStarts }),
    lastProcessedPosition: partition.lastProcessedPosition,
    confirmedPosition: partition.confirmedPosition,
    waitingCommands: partition.waitingCommands,
    openIncidents: state.incidents.size,
    bannedInstances: state.bannedInstances.size,
    suspendedInstances: state.suspensions.table.size,
    drainingDefinitions: state.drainingDefinitions.own.length,
    bufferedMessages: state.messages.table.size,
    clock: state.clock.value,
  };
}
