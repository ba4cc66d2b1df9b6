/** Assembles the entity definition of the usage metrics. */
import type { Entity } from '../entity.js';
import { projectUsage, type UsageEvents } from './projection.js';
import { USAGE_RESTORING } from './restoring.js';
import { USAGE_RETENTION } from './retention.js';
import type { UsageTables } from './row.js';

export const USAGE: Entity<UsageTables, UsageEvents> = {
  projection: projectUsage,
  retention: USAGE_RETENTION,
  restoring: USAGE_RESTORING,
  export: 'The exported instances and tasks give the same figures.',
};
