/**
 * The expected RPA scripts, which the API calls resources. They are derived from the events of partition 1, which has all of
 * their changes.
 */
import { keyToText } from '@grevy/protocol';
import type { Entity } from '../entity.js';
import { groupsOf, lastOf, textOrNull } from '../item.js';

export const RESOURCES: Entity = {
  id: ['resourceKey'],
  key: 'resourceKey',
  itemsOf: (history) => {
    const events = history.eventsOf('RESOURCE').filter(({ partitionId }) => partitionId === 1);
    return groupsOf(events, ({ value }) => value.resourceKey)
      .map(lastOf)
      .filter(({ intent }) => intent !== 'DELETED')
      .map(
        ({
          value: { resourceKey, resourceId, resourceName, version, versionTag, deploymentKey, tenantId },
        }) => ({
          resourceKey: keyToText(resourceKey),
          resourceId,
          resourceName,
          version,
          versionTag: textOrNull(versionTag),
          deploymentKey: keyToText(deploymentKey),
          tenantId,
        }),
      );
  },
};
