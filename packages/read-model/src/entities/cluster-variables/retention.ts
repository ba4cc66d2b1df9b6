/** The retention rules of cluster variables. They leave no history, so there is nothing to remove. */
import { type TableRules, WHILE_OPEN } from '../../retention/table-rule.js';
import type { ClusterVariableTables } from './row.js';

export const CLUSTER_VARIABLE_RETENTION: TableRules<ClusterVariableTables> = {
  clusterVariableMetadata: WHILE_OPEN,
  clusterVariables: WHILE_OPEN,
};
