/** The retention and merge rules of the change feed's tables. Their rows are never merged from an older database file. */
import { FEED_DELETION_RETENTION_MS } from '../limits.js';
import { type MergeRules, PRESENT } from '../restoring/restoring.js';
import type { TableRules } from '../retention/table-rule.js';
import type { ChangeFeedTables } from './row.js';

export const CHANGE_FEED_RETENTION: TableRules<ChangeFeedTables> = {
  changeFeeds: { partition: 'partition', kept: 'The table has one row for each partition.' },
  feedChanges: { partition: 'partition', kept: 'The exporter removes the rows that it has followed.' },
  feedSkips: { partition: 'partition', kept: 'The table has one row for each restore.' },
  // A deletion stays in the change feed after it has been exported. It has to be exported again if the target database is
  // restored from a backup.
  feedDeletions: {
    partition: 'partition',
    expired: 'deletedMs < ?1',
    retentionMs: FEED_DELETION_RETENTION_MS,
  },
};

export const CHANGE_FEED_OLDER_ROWS: MergeRules<ChangeFeedTables> = {
  changeFeeds: PRESENT,
  feedChanges: PRESENT,
  feedDeletions: PRESENT,
  feedSkips: PRESENT,
};
