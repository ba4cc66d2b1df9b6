/** The expected global task listeners, derived from the events of partition 1, which has all of their changes. */
import type { ValueOf } from '@grevy/protocol';
import type { Entity } from '../entity.js';
import { meetsEach } from '../filter.js';

export const GLOBAL_TASK_LISTENERS: Entity = {
  id: ['id'],
  conditions: { eventTypes: meetsEach('eventTypes') },
  itemsOf: (history) => {
    const listeners = new Map<string, ValueOf<'GLOBAL_LISTENER'>>();
    for (const event of history.events.filter(({ partitionId }) => partitionId === 1)) {
      if (event.valueType === 'GLOBAL_LISTENER_BATCH') {
        for (const { id, source } of listeners.values()) if (source === 'CONFIGURATION') listeners.delete(id);
        for (const listener of event.value.listeners) listeners.set(listener.id, listener);
      } else if (event.valueType === 'GLOBAL_LISTENER') {
        if (event.intent === 'DELETED') listeners.delete(event.value.id);
        else listeners.set(event.value.id, event.value);
      }
    }
    return [...listeners.values()].map((listener) => ({ ...listener }));
  },
};
