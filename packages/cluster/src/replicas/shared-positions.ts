/** Stores the exporters' positions where the partition's next leader can resume from them. */
import { inheritedPositions, positionsOf, positionsText, type PositionStore } from '@grevy/broker';
import type { PartitionMetadata } from '../snapshots/partition-metadata.js';

const NAME = 'exporters';

export async function hasSharedPositions(metadata: PartitionMetadata): Promise<boolean> {
  return (await metadata.read(NAME)) !== undefined;
}

export function sharedPositions(metadata: PartitionMetadata, partitionId: number): PositionStore {
  return {
    async load() {
      const bytes = await metadata.read(NAME);
      const place = `The metadata '${NAME}' of partition ${partitionId}`;
      return positionsOf(bytes === undefined ? '{}' : new TextDecoder().decode(bytes), place);
    },
    save: (positions) => metadata.write(NAME, new TextEncoder().encode(positionsText(positions))),
  };
}

/** Returns the positions of a partition that was added later. Its first leader takes over the exporters of the first partition. */
export function positionsOfAdded(
  metadata: PartitionMetadata,
  partitionId: number,
  metadataOfFirst: () => Promise<PartitionMetadata>,
): PositionStore {
  const own = sharedPositions(metadata, partitionId);
  const load = async () => {
    if (!(await hasSharedPositions(metadata)))
      await own.save(await inheritedPositions(sharedPositions(await metadataOfFirst(), 1)));
    return own.load();
  };
  return { ...own, load };
}
