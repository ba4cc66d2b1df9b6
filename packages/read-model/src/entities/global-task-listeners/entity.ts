/** Assembles the entity definition of global task listeners. */
import type { SearchableEntity } from '../entity.js';
import { GLOBAL_LISTENER_FIELDS } from './fields.js';
import { GLOBAL_LISTENER_MASKING } from './masking.js';
import { type GlobalListenerEvents, projectGlobalListeners } from './projection.js';
import { GLOBAL_LISTENER_RESTORING } from './restoring.js';
import { GLOBAL_LISTENER_RETENTION } from './retention.js';
import type { GlobalListenerTables } from './row.js';

export const GLOBAL_TASK_LISTENERS: SearchableEntity<
  'global-task-listeners',
  GlobalListenerTables,
  GlobalListenerEvents
> = {
  ...GLOBAL_LISTENER_FIELDS,
  projection: projectGlobalListeners,
  retention: GLOBAL_LISTENER_RETENTION,
  restoring: GLOBAL_LISTENER_RESTORING,
  masking: GLOBAL_LISTENER_MASKING,
  export: 'They are configuration, and have no history.',
};
