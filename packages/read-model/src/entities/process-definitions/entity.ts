/** Assembles the entity definition of process definitions. */
import type { SearchableEntity } from '../entity.js';
import { PROCESS_DEFINITION_EXPORT } from './export.js';
import { PROCESS_DEFINITION_FIELDS } from './fields.js';
import { PROCESS_DEFINITION_MASKING } from './masking.js';
import { projectProcessDefinitions } from './projection.js';
import { PROCESS_DEFINITION_RESTORING } from './restoring.js';
import { PROCESS_DEFINITION_RETENTION } from './retention.js';
import type { ProcessDefinitionTables } from './row.js';

export const PROCESS_DEFINITIONS: SearchableEntity<
  'process-definitions',
  ProcessDefinitionTables,
  'PROCESS' | 'PROCESS_DRAINING'
> = {
  ...PROCESS_DEFINITION_FIELDS,
  projection: projectProcessDefinitions,
  retention: PROCESS_DEFINITION_RETENTION,
  restoring: PROCESS_DEFINITION_RESTORING,
  masking: PROCESS_DEFINITION_MASKING,
  export: PROCESS_DEFINITION_EXPORT,
};
