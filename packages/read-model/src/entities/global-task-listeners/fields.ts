/** The searchable fields of global task listeners. */
import { boolean, integer, json, text } from '../../search/field.js';
import { searchableOf } from '../../search/searchable-of.js';

export const GLOBAL_LISTENER_FIELDS = searchableOf('global-task-listeners', {
  table: 'globalListeners',
  tenantId: undefined,
  permission: { name: 'GLOBAL_LISTENER.READ_TASK_LISTENER', resourceId: undefined },
  keyField: 'id',
  isReplicated: true,
  fields: {
    id: text('id'),
    type: text('type'),
    eventTypes: json('eventTypes', []),
    retries: integer('retries'),
    afterNonGlobal: boolean('afterNonGlobal = 1'),
    priority: integer('priority'),
    source: text('source'),
  },
  lists: { eventType: 'eventTypes' },
});
