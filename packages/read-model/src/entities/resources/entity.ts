/** Assembles the entity definition of forms, RPA scripts and deployed files. */
import type { SearchableEntity } from '../entity.js';
import { RESOURCE_FIELDS } from './fields.js';
import { RESOURCE_MASKING } from './masking.js';
import { projectResources, type ResourceEvents } from './projection.js';
import { RESOURCE_RESTORING } from './restoring.js';
import { RESOURCE_RETENTION } from './retention.js';
import type { ResourceTables } from './row.js';

export const RESOURCES: SearchableEntity<'resources', ResourceTables, ResourceEvents> = {
  ...RESOURCE_FIELDS,
  projection: projectResources,
  retention: RESOURCE_RETENTION,
  restoring: RESOURCE_RESTORING,
  masking: RESOURCE_MASKING,
  export: 'Forms and scripts are not history.',
};
