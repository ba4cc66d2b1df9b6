/**
 * GROUP_NAMES PUBLISH: after an upgrade, partition 1 distributes the stored groups whose names the other partitions lack, page by
 * page (ADR 137).
 */
import { NO_KEY, VALUE_TYPES, type NamedGroup } from '@grevy/protocol';
import { GROUP_NAMES_PAGE_BATCH_SHARE, GROUP_NAMES_PAGE_KEYS } from '../../limits.js';
import type { CommandHandler } from '../handler.js';
import { distributeGroupNames } from './change.js';
import { unpublishedGroups } from './named-groups.js';

const { value: groupNamesValue } = VALUE_TYPES.GROUP_NAMES;

export const publishGroupNames: CommandHandler<'GROUP_NAMES'> = {
  process(processing, { value }) {
    const { state, environment } = processing;
    const page: NamedGroup[] = [];
    // The space is halved, because the batch contains the page twice: in the event and in the distribution record.
    let freeBytes = (environment.limits.maxBatchBytes * GROUP_NAMES_PAGE_BATCH_SHARE) / 2;
    let hasMore = false;
    for (const group of unpublishedGroups(state, value.lastKey)) {
      hasMore = freeBytes <= 0 || page.length >= GROUP_NAMES_PAGE_KEYS;
      if (hasMore) break;
      page.push(group);
      freeBytes -= groupNamesValue.measureSize({ ...value, groups: [group] });
    }
    // A new leader may repeat this command after all groups have been published. Distribute nothing in that case, because the
    // final page makes the partitions replace the group names in open tasks with IDs, which must happen only once.
    if (page.length > 0 || state.groupNames.status.isIncomplete)
      distributeGroupNames(processing, processing.newKey(), hasMore ? 'UPGRADE' : 'END_OF_UPGRADE', page);
    const progress = { ...value, lastKey: page.at(-1)?.key ?? value.lastKey };
    processing.event('GROUP_NAMES', 'PUBLISHED', NO_KEY, progress);
    if (hasMore) processing.followUpInNextBatch('GROUP_NAMES', 'PUBLISH', NO_KEY, progress);
  },
};
