/** Assembles the entity definition of cluster variables. */
import type { SearchableEntity } from '../entity.js';
import { CLUSTER_VARIABLE_FIELDS } from './fields.js';
import { CLUSTER_VARIABLE_MASKING } from './masking.js';
import { projectClusterVariables } from './projection.js';
import { CLUSTER_VARIABLE_RESTORING } from './restoring.js';
import { CLUSTER_VARIABLE_RETENTION } from './retention.js';
import type { ClusterVariableTables } from './row.js';

export const CLUSTER_VARIABLES: SearchableEntity<
  'cluster-variables',
  ClusterVariableTables,
  'CLUSTER_VARIABLE'
> = {
  ...CLUSTER_VARIABLE_FIELDS,
  projection: projectClusterVariables,
  retention: CLUSTER_VARIABLE_RETENTION,
  restoring: CLUSTER_VARIABLE_RESTORING,
  masking: CLUSTER_VARIABLE_MASKING,
  export: 'They are configuration, and have no history.',
};
