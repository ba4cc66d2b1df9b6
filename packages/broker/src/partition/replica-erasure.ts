/** Removes deleted values from the log and the checkpoint of a replica, when the server requests an erasure pass (ADR 278). */
import { randomBytes } from 'node:crypto';
import { syncDirectory } from '@grevy/log';
import { lowestStoredPosition } from '@grevy/management';
import { DEFAULT_TENANT_ID, NO_KEY, type CommandOutcome } from '@grevy/protocol';
import { requireSpace } from '../disk/require-space.js';
import { PADDING_BYTES_PER_COMMAND } from '../limits.js';
import type { Partition } from './partition.js';
import type { Replica, SealedLog } from './replica.js';

export class ReplicaErasure {
  #sealed: { readonly pass: number; readonly log: SealedLog } | undefined;

  constructor(private readonly replica: Replica) {}

  async eraseCheckpoint(reservedBytes: number): Promise<void> {
    await this.replica.checkpointLocally();
    await this.replica.checkpoints.rewrite?.({
      requireSpace: (directory, bytes) =>
        requireSpace({ directory, bytes, reservedBytes, purpose: 'rewriting the checkpoint' }),
      syncDirectory,
    });
  }

  /**
   * Erases deleted values from the log. It fills the current log files with filler commands, so that writing moves on to new
   * files. It then compacts the log, which deletes the old files.
   * @throws an error with the reason if the log cannot be compacted at present
   */
  async eraseLog(leader: Partition | undefined, pass: number, reservedBytes: number): Promise<void> {
    if (leader === undefined) throw new Error('The leader of the partition is changing.');
    const previous = this.#sealed;
    const isSealed =
      previous !== undefined &&
      (previous.pass === pass || previous.log.position === leader.confirmedPosition);
    if (!isSealed && leader.phase !== 'PROCESSING')
      throw new Error('The partition is not processing commands.');
    const log = isSealed
      ? previous.log
      : await this.replica.sealLog({
          mark: (paddingBytes = 0) => markBehindPadding(leader, paddingBytes),
          eraseCheckpoint: () => this.eraseCheckpoint(reservedBytes),
        });
    this.#sealed = { pass, log };
    if (await log.compact()) return;
    const { exporters, missing = [] } = this.replica.exporting.status();
    const exporter = [...exporters, ...missing].find((each) => lowestStoredPosition([each]) < log.position);
    const reader = exporter ? `Exporter '${exporter.id}'` : 'A replica, a backup or an unprocessed command';
    throw new Error(`${reader} still needs the log before position ${log.position}.`);
  }
}

async function markBehindPadding(leader: Partition, paddingBytes: number): Promise<number> {
  const { maxBatchBytes } = leader.engine.environment.limits;
  const length = Math.min(PADDING_BYTES_PER_COMMAND, Math.floor(maxBatchBytes / 2));
  // Filler commands are written to fill up the current log file. Their content is random, so that compression cannot shrink it.
  for (let written = 0; written < paddingBytes; written += length)
    await mark(leader, randomBytes(length).toString('base64').slice(0, length));
  return mark(leader, '');
}

async function mark(leader: Partition, padding: string): Promise<number> {
  const outcome = await new Promise<CommandOutcome>((resolve) => {
    leader.submit(
      {
        partitionId: leader.partitionId,
        valueType: 'COMPACTION_POINT',
        intent: 'MARK',
        key: NO_KEY,
        value: { position: 0, padding },
        authorizedTenants: [DEFAULT_TENANT_ID],
      },
      resolve,
    );
  });
  if (outcome.kind === 'accepted') return leader.engine.state.compactionPoint.recentPosition;
  throw new Error(outcome.kind === 'failed' ? outcome.message : outcome.reason);
}
