/** `/actuator/partitions`: the state of every partition, and what operators do to all of them (spec 15 §11). */
import type { ManagedBroker } from '../managed-broker.js';
import type { PartitionOperation } from '../partition-operation.js';
import type { PartitionStatus } from '../partition-status.js';
import { json, NO_CONTENT, NOT_STARTED, type Endpoint } from '../endpoint.js';

const OPERATIONS: Readonly<
  Record<string, Extract<PartitionOperation['kind'], `${string}-${'processing' | 'exporting'}`>>
> = {
  pauseProcessing: 'pause-processing',
  resumeProcessing: 'resume-processing',
  pauseExporting: 'pause-exporting',
  softPauseExporting: 'soft-pause-exporting',
  resumeExporting: 'resume-exporting',
};

export function partitions(broker: () => ManagedBroker | undefined): Endpoint {
  return {
    id: 'partitions',
    path: '/actuator/partitions',
    methods: ['GET', 'POST'],
    async answer({ method, below: [operation, ...rest] }) {
      const running = broker();
      if (running === undefined) return NOT_STARTED;
      if (rest.length > 0) return { status: 404 };
      if (method === 'GET') return operation === undefined ? formatPartitions(running) : { status: 404 };
      return (await operate(running, operation ?? '')) ? formatPartitions(running) : NO_CONTENT;
    },
  };
}

/** Applies an operation to all partitions. Returns false if there is no operation of this name. */
async function operate(broker: ManagedBroker, operation: string): Promise<boolean> {
  if (operation === 'takeSnapshot' || operation === 'prepareUpgrade') {
    if (operation === 'prepareUpgrade') await broker.operateAll({ kind: 'pause-processing' });
    await Promise.all(broker.partitions.map((partition) => partition.checkpoint()));
    return true;
  }
  const kind = Object.hasOwn(OPERATIONS, operation) ? OPERATIONS[operation] : undefined;
  if (kind !== undefined) await broker.operateAll({ kind });
  return kind !== undefined;
}

function formatPartitions({ partitions }: ManagedBroker) {
  return json(
    Object.fromEntries(partitions.map(({ partitionId, status }) => [partitionId, formatPartition(status)])),
  );
}

function formatPartition(status: PartitionStatus) {
  const { phase, exporting, checkpoint, lastProcessedPosition } = status;
  return {
    role: roleOf(status),
    processedPosition: lastProcessedPosition,
    snapshotId: checkpoint === undefined ? null : snapshotId(checkpoint),
    processedPositionInSnapshot: checkpoint?.processedPosition ?? null,
    streamProcessorPhase: roleOf(status) === 'FOLLOWER' ? 'REPLAY' : phase,
    exporterPhase: exporting.phase,
    exportedPosition: exportedPosition(exporting),
  };
}

function roleOf({ health, isFollower = false }: PartitionStatus): 'LEADER' | 'FOLLOWER' | 'INACTIVE' {
  if (health === 'DEAD') return 'INACTIVE';
  return isFollower ? 'FOLLOWER' : 'LEADER';
}

/**
 * Formats a checkpoint as a Zeebe snapshot id: index, term, processed position and exported position. The index is the
 * checkpoint's position, and the term is always 1.
 */
function snapshotId({
  position,
  processedPosition,
  exportedPosition,
}: NonNullable<PartitionStatus['checkpoint']>): string {
  return [position, 1, processedPosition, exportedPosition].join('-');
}

/** Returns the position that all exporters have acknowledged, or -1 if there are none or one has acknowledged nothing. */
function exportedPosition({ exporters }: PartitionStatus['exporting']): number {
  const positions = exporters.map(({ acknowledgedPosition }) => acknowledgedPosition);
  return positions.length === 0 ? -1 : Math.min(...positions);
}
