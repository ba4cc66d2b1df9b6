/**
 * Remembers the conditions that apply to all partitions of a broker, pauses and a full disk, so that a partition that opens later
 * gets them too.
 */
import type { PartitionOperation } from '@grevy/management';
import { readPauseFile } from '../exporting/pause-file.js';
import type { PartitionPort } from '../partition/partition-port.js';
import { isProcessingPaused } from '../partition/processing-pause-file.js';

type Subject = 'processing' | 'exporting' | 'disk';

const SUBJECTS: Readonly<Partial<Record<PartitionOperation['kind'], Subject>>> = {
  'pause-processing': 'processing',
  'resume-processing': 'processing',
  'pause-exporting': 'exporting',
  'soft-pause-exporting': 'exporting',
  'resume-exporting': 'exporting',
  'disk-space': 'disk',
};

export class StandingOperations {
  readonly #latest = new Map<Subject, PartitionOperation>();

  remember(operation: PartitionOperation): void {
    const subject = SUBJECTS[operation.kind];
    if (subject !== undefined) this.#latest.set(subject, operation);
  }

  /** Takes over the pauses that a partition has kept across a restart. */
  async restoreFrom(partitionDirectory: string): Promise<void> {
    const phase = await readPauseFile(partitionDirectory);
    if (phase === 'PAUSED') this.remember({ kind: 'pause-exporting' });
    if (phase === 'SOFT_PAUSED') this.remember({ kind: 'soft-pause-exporting' });
    if (await isProcessingPaused(partitionDirectory)) this.remember({ kind: 'pause-processing' });
  }

  /**
   * Applies the remembered operations to a partition. All of them start synchronously, so that none can overtake a newer
   * operation.
   */
  async applyTo(partition: PartitionPort): Promise<void> {
    await Promise.all([...this.#latest.values()].map((operation) => partition.operate(operation)));
  }
}
