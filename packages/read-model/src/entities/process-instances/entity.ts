/** Assembles the entity definition of process instances. */
import type { SearchableEntity } from '../entity.js';
import { PROCESS_INSTANCE_EXPORT } from './export.js';
import { PROCESS_INSTANCE_FIELDS } from './fields.js';
import { PROCESS_INSTANCE_MASKING } from './masking.js';
import { type ProcessInstanceEvents, projectProcessInstances } from './projection.js';
import { PROCESS_INSTANCE_RESTORING } from './restoring.js';
import { PROCESS_INSTANCE_RETENTION } from './retention.js';
import type { ProcessInstanceTables } from './row.js';

export const PROCESS_INSTANCES: SearchableEntity<
  'process-instances',
  ProcessInstanceTables,
  ProcessInstanceEvents
> = {
  ...PROCESS_INSTANCE_FIELDS,
  projection: projectProcessInstances,
  retention: PROCESS_INSTANCE_RETENTION,
  restoring: PROCESS_INSTANCE_RESTORING,
  masking: PROCESS_INSTANCE_MASKING,
  export: PROCESS_INSTANCE_EXPORT,
};
