/** Deployed resources stay. Only the deletion of a definition with its history removes a file (ADR 198). */
import { DEPLOYED, type TableRules } from '../../retention/table-rule.js';
import type { ResourceTables } from './row.js';

export const RESOURCE_RETENTION: TableRules<ResourceTables> = {
  forms: DEPLOYED,
  linkedResources: DEPLOYED,
  resourceDeployments: DEPLOYED,
  deployedFiles: DEPLOYED,
  resources: { ...DEPLOYED, deletedWith: { DEFINITION: 'key = ?1' } },
};
