/** Fills the gap in a read model whose records were compacted before the replica had read them. */
import { decodeRecords, type PartitionLog, readLog } from '@grevy/log';
import type { AnyRecord } from '@grevy/protocol';
import type { Checkpoints } from '@grevy/store';

export interface KnownPast {
  readonly partitionId: number;
  /** The position of the oldest record that the log still has. */
  readonly firstPosition: number;
  /** The state, which includes the effects of all records before `firstPosition`. */
  readonly checkpoints: Checkpoints;
  /** The records that the log still has, up to a position. */
  records(lastPosition: number): AsyncIterable<readonly AnyRecord[]>;
}

/**
 * Restores the data that a read model lacks because the log was compacted. It is called before the read model's exporter opens.
 * @param defersGap if true, the gap is only reported, because another replica's read model may be about to replace this one
 * @returns false if a gap remains, because it is deferred or the checkpoint is older than the log
 */
export type FillReadModel = (past: KnownPast, defersGap: boolean) => Promise<boolean>;

/**
 * If the log has been compacted, the read model may lack the compacted records. This then calls `fill` to close that gap from the
 * checkpoint.
 * @returns the position up to which the read model no longer needs compacted records; undefined if a gap remains
 */
export async function fillReadModelGap(
  log: PartitionLog,
  checkpoints: Checkpoints,
  fill: (past: KnownPast) => Promise<boolean>,
): Promise<number | undefined> {
  const start = await log.find('start');
  if (start.position === 0) return 0;
  // The checkpoint's position is read before the read model's gap is filled. The replica may write newer checkpoints meanwhile,
  // but the read model is restored only up to this one.
  const { position } = checkpoints;
  const isFilled = await fill({
    partitionId: log.partitionId,
    firstPosition: start.position + 1,
    checkpoints,
    async *records(lastPosition) {
      for await (const { payload } of readLog(log, start, lastPosition)) yield decodeRecords(payload);
    },
  });
  return isFilled ? Math.max(start.position, position) : undefined;
}
