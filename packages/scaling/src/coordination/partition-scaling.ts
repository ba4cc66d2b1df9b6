/** Implements `PartitionScaling` with commands to the first partition, for both a single broker and a cluster (ADR 165). */
import {
  DEFAULT_TENANT_ID,
  NO_KEY,
  SCALE_PARTITION_ID,
  VALUE_TYPES,
  type Bus,
  type ScaleValue,
} from '@grevy/protocol';
import { SCALE_COMMAND_TIMEOUT_MS } from '../limits.js';
import { DONE, waitingFor, type PartitionScaling, type Progress } from './ports.js';

export interface PartitionScalingOptions {
  /** A bus that reaches the leader of the first partition. */
  readonly bus: Pick<Bus, 'send'>;
}

export function partitionScaling({ bus }: PartitionScalingOptions): PartitionScaling {
  const send = async (intent: 'SCALE_UP' | 'QUERY', partitionCount: number): Promise<ScaleValue> => {
    const request = {
      partitionId: SCALE_PARTITION_ID,
      valueType: 'SCALE',
      intent,
      key: NO_KEY,
      value: VALUE_TYPES.SCALE.value.create({ partitionCount }),
      authorizedTenants: [DEFAULT_TENANT_ID],
    } as const;
    const outcome = await bus.send<'SCALE'>(request, SCALE_COMMAND_TIMEOUT_MS);
    if (outcome.kind !== 'accepted')
      throw new Error(outcome.kind === 'failed' ? outcome.message : outcome.reason);
    const { record } = outcome;
    if (record.valueType === 'SCALE') return record.value;
    throw new Error(`Expected a SCALE response, but got ${record.valueType}`);
  };
  return {
    async announce(partitionCount) {
      const current = await send('QUERY', partitionCount);
      const isFree = current.readyPartitionCount === current.partitionCount;
      return isFree || current.partitionCount === partitionCount ? DONE : waitingForCopy(current);
    },
    async redistribute(partitionCount) {
      const current = await send('QUERY', partitionCount);
      if (current.readyPartitionCount >= partitionCount) return DONE;
      const isFree = current.readyPartitionCount === current.partitionCount;
      return waitingForCopy(isFree ? await send('SCALE_UP', partitionCount) : current);
    },
  };
}

function waitingForCopy({ partitionCount, readyPartitionCount }: ScaleValue): Progress {
  const first = readyPartitionCount + 1;
  const partitions =
    first === partitionCount ? `partition ${first}` : `partitions ${first} to ${partitionCount}`;
  return waitingFor(`${partitions} to get all definitions`);
}
