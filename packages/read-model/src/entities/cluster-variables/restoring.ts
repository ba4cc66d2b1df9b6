/** Replaces the cluster variables with those of the engine's state. */
import type { Restoration } from '../../restoring/restoration.js';
import { PRESENT, type Restoring } from '../../restoring/restoring.js';
import { KEYS_PER_PARTITION } from '../../storage/column-values.js';
import { applyClusterVariable } from './projection.js';
import type { ClusterVariableTables } from './row.js';

export const CLUSTER_VARIABLE_RESTORING: Restoring<ClusterVariableTables> = {
  fromState: restoreClusterVariables,
  olderRows: { clusterVariableMetadata: PRESENT, clusterVariables: PRESENT },
};

function restoreClusterVariables(restoration: Restoration): void {
  const { tables, running, partitionId } = restoration;
  for (const table of ['clusterVariableMetadata', 'clusterVariables'])
    tables.statements.add(`DELETE FROM ${table} WHERE key / ${KEYS_PER_PARTITION} = ?`, partitionId);
  for (const variable of running.clusterVariables)
    applyClusterVariable(tables, restoration.eventOf(variable, 'CREATED'));
}
