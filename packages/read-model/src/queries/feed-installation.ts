/**
 * Reads the ID that identifies this Grevy installation in the export's target database. The ID is stored for partition 1, and all
 * partitions use it.
 */
import { feedOf } from '../change-feed/feed-switch.js';
import { hasNoValues, type QueryDefinition } from './query-definition.js';

const FIRST_PARTITION_ID = 1;

export const FEED_INSTALLATION: QueryDefinition<object, string | undefined> = {
  permission: 'of-each-kind',
  run: (database) => feedOf(database, FIRST_PARTITION_ID)?.installation ?? undefined,
  merge: (query, shards) => shards.askPartition(FIRST_PARTITION_ID, query),
  mask: hasNoValues,
};
