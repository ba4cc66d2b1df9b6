/** Global task listeners, as they can be searched. They belong to no tenant. */
import { WITHOUT_VALUES } from '../../masking/entity-masking.js';
import { boolean, integer, json, text } from '../../search/field.js';
import { entityOf } from '../entity-of.js';

export const GLOBAL_TASK_LISTENERS = entityOf('global-task-listeners', {
  table: 'globalListeners',
  tenantId: undefined,
  permission: { name: 'GLOBAL_LISTENER.READ_TASK_LISTENER', resourceId: undefined },
  keyField: 'id',
  isReplicated: true,
  masking: WITHOUT_VALUES,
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
  constants: {},
});
