/** Assembles the entity definition of element instances. */
import type { SearchableEntity } from '../entity.js';
import { ELEMENT_INSTANCE_EXPORT } from './export.js';
import { ELEMENT_INSTANCE_FIELDS } from './fields.js';
import { ELEMENT_INSTANCE_MASKING } from './masking.js';
import { projectElementInstances } from './projection.js';
import { ELEMENT_INSTANCE_RESTORING } from './restoring.js';
import { ELEMENT_INSTANCE_RETENTION } from './retention.js';
import type { ElementInstanceTables } from './row.js';

export const ELEMENT_INSTANCES: SearchableEntity<
  'element-instances',
  ElementInstanceTables,
  'PROCESS_INSTANCE'
> = {
  ...ELEMENT_INSTANCE_FIELDS,
  projection: projectElementInstances,
  retention: ELEMENT_INSTANCE_RETENTION,
  restoring: ELEMENT_INSTANCE_RESTORING,
  masking: ELEMENT_INSTANCE_MASKING,
  export: ELEMENT_INSTANCE_EXPORT,
};
