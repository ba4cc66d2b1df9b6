/**
 * Remembers whether processing or exporting is paused, whether the disk is full, and the rules. These apply to all partitions of
 * a broker, so a partition that opens later must be told too.
 */
import type { PartitionOperation } from '@grevy/management';
import { readPauseFile } from '../exporting/pause-file.js';
import type { PartitionPort } from '../partition/partition-port.js';
import { isProcessingPaused } from '../partition/processing-pause-file.js';

type Subject = 'processing' | 'exporting' | 'disk' | 'rules';

const SUBJECTS: Readonly<Partial<Record<PartitionOperation['kind'], Subject>>> = {
  'pause-processing': 'processing',
  'resume-processing': 'processing',
  'pause-exporting': 'exporting',
  'soft-pause-exporting': 'exporting',
  'resume-exporting': 'exporting',
  'disk-space': 'disk',
  'follow-rules': 'rules',
};

export class StandingOperations {
  readonly #latest = new Map<Subject, PartitionOperation>();

  remember(operation: PartitionOperation): void {
    const subject = SUBJECTS[operation.kind];
    if (subject !== undefined) this.#latest.set(subject, operation);
  }

  /**
   * Reads the pauses of exporting and processing that a partition has stored in its directory before a restart, and remembers
   * them.
   */
  async restoreFrom(partitionDirectory: string): Promise<void> {
    const phase = await readPauseFile(partitionDirectory);
    if (phase === 'PAUSED') this.remember({ kind: 'pause-exporting' });
    if (phase === 'SOFT_PAUSED') this.remember({ kind: 'soft-pause-exporting' });
    if (await isProcessingPaused(partitionDirectory)) this.remember({ kind: 'pause-processing' });
  }

  /**
   * Applies the remembered operations, such as pauses, to a partition. They are all started at once and not one by one, so that
   * none of them can start after a newer operation and undo it.
   */
  async applyTo(partition: PartitionPort): Promise<void> {
    await Promise.all([...this.#latest.values()].map((operation) => partition.operate(operation)));
  }
}
