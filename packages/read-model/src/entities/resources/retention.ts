/**
 * The retention rules for deployed resources, which never expire. A resource is removed only after a user has deleted it: either
 * at once with its history (ADR 125), or later by the retention of deleted resources.
 */
import { deletableResource, DEPLOYED, type TableRules } from '../../retention/table-rule.js';
import type { ResourceTables } from './row.js';

export const RESOURCE_RETENTION: TableRules<ResourceTables> = {
  forms: deletableResource('forms'),
  linkedResources: deletableResource('linkedResources'),
  resourceDeployments: DEPLOYED,
  deployedFiles: DEPLOYED,
  resources: { ...DEPLOYED, deletedWith: { DEFINITION: 'key = ?1' } },
};
