/** Puts the parts of forms, RPA scripts and deployed files together. */
import type { Entity } from '../entity.js';
import { projectResources, type ResourceEvents } from './projection.js';
import { RESOURCE_RESTORING } from './restoring.js';
import { RESOURCE_RETENTION } from './retention.js';
import type { ResourceTables } from './row.js';

export const RESOURCES: Entity<ResourceTables, ResourceEvents> = {
  projection: projectResources,
  retention: RESOURCE_RETENTION,
  restoring: RESOURCE_RESTORING,
};
