/** Salvages the readable rows of a damaged file into the file that has replaced it. */
import type { HistoryDeletionValue } from '@grevy/protocol';
import { latestPurgeId } from '../../projection/purge.js';
import { endSalvage, removeDatabase } from '../../storage/damage.js';
import { readGaps } from '../../storage/history-gaps.js';
import { withDatabase } from '../../storage/open-database.js';
import { publishProgress } from '../gaps.js';
import { mergeOlderFile, type MergeOptions } from './merge-older-file.js';
import type { MergeResult } from './merge-rows.js';
import { salvage, type Salvaged } from './salvage.js';

export interface SalvageOptions extends Omit<MergeOptions, 'deletions'> {
  /**
   * Advances the new database file at least to the log positions that the damaged file had reached.
   * @returns the history that was deleted on purpose, and so must not be restored from the damaged file
   */
  readonly catchUp: (positions: Salvaged['positions']) => Promise<readonly HistoryDeletionValue[]>;
}

export interface SalvageResult extends MergeResult, Pick<Salvaged, 'damagedTables'> {}

/**
 * Merges the readable rows of a damaged database file into the file that has replaced it. The running instances must already have
 * been restored into the new file from the engine's state. The merge is tried only once, unless the process ends during it.
 * @returns undefined if the new file has no gap in its history
 * @throws when nothing could be saved
 */
export async function mergeDamagedFile(
  file: string,
  damagedFile: string,
  options: SalvageOptions,
): Promise<SalvageResult | undefined> {
  const salvaged = `${file}.salvaged`;
  try {
    const { hasGap, purgeId } = withDatabase(file, (database) => ({
      hasGap: options.partitionIds.some((id) => readGaps(database, id).length > 0),
      purgeId: latestPurgeId(database),
    }));
    if (!hasGap) return undefined;
    removeDatabase(salvaged);
    const { damagedTables, positions } = await salvage(damagedFile, salvaged, purgeId);
    const deletions = await options.catchUp(positions);
    const result = mergeOlderFile(file, salvaged, { ...options, deletions });
    for (const partitionId of options.partitionIds) await publishProgress(file, partitionId);
    return { ...result, damagedTables };
  } finally {
    removeDatabase(salvaged);
    endSalvage(file);
  }
}
