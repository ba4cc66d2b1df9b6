/**
 * The exporters that have a stored position but are not in the settings. A forgotten file or a rolling change looks the same as a
 * removal, so their positions and their records are kept until an operator confirms the removal (ADR 45).
 */
import type { MissingExporter } from '@grevy/management';
import {
  oldestBaseOf,
  type PositionStore,
  type StoredPosition,
  type StoredPositions,
} from './position-store.js';

/**
 * The IDs of the exporters that the server adds by itself: for the read model, `--records`, `zeebe.debug`, notifications and
 * alerts. Nobody has to confirm their removal.
 */
const SERVER_IDS = /^(read-model(-.*)?|records|DebugLogExporter|(notifications|alerts)-(email|webhook))$/;

export function isServerExporterId(id: string): boolean {
  return SERVER_IDS.test(id);
}

export function statusOfMissing(id: string, stored: StoredPosition): MissingExporter {
  return {
    id,
    storedPosition: stored.position,
    basePosition: oldestBaseOf(stored),
    isReleased: (stored.isReleased ?? stored.isGivenUp) === true,
  };
}

/**
 * Returns the first positions of a partition that is added or restored. Without them, an exporter that is missing at that time
 * would count as new when it comes back, and would skip the records that were compacted meanwhile.
 * @param known the exporters with the positions that they have reached on this partition
 * @param firstPosition the oldest record of the log. An exporter that has reached it begins there, as a new one does.
 */
export function initialPositions(known: readonly MissingExporter[], firstPosition = 1): StoredPositions {
  const entries = known
    .filter(({ id }) => !isServerExporterId(id))
    .map(({ id, storedPosition, isReleased }) => {
      const position = Math.min(storedPosition, firstPosition - 1);
      const entry = {
        position: position > 0 ? position : -1,
        metadata: undefined,
        ...(isReleased && { isReleased }),
      };
      return [id, entry] as const;
    });
  return new Map(entries);
}

/** Returns the first positions of an added partition, which inherits the exporters of the first partition. */
export async function inheritedPositions(ofFirstPartition: PositionStore): Promise<StoredPositions> {
  return initialPositions(
    [...(await ofFirstPartition.load()).keys()].map((id) => ({ id, storedPosition: -1 })),
  );
}
