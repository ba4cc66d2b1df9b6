/** Assembles the entity definition of variables. */
import type { SearchableEntity } from '../entity.js';
import { VARIABLE_EXPORT } from './export.js';
import { VARIABLE_FIELDS } from './fields.js';
import { VARIABLE_MASKING } from './masking.js';
import { projectVariables } from './projection.js';
import { VARIABLE_RESTORING } from './restoring.js';
import { VARIABLE_RETENTION } from './retention.js';
import type { VariableTables } from './row.js';

export const VARIABLES: SearchableEntity<
  'variables',
  VariableTables,
  'VARIABLE' | 'PROCESS_INSTANCE_MIGRATION'
> = {
  ...VARIABLE_FIELDS,
  projection: projectVariables,
  retention: VARIABLE_RETENTION,
  restoring: VARIABLE_RESTORING,
  masking: VARIABLE_MASKING,
  export: VARIABLE_EXPORT,
};
