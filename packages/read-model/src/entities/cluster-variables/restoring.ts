/** Replaces the cluster variables of the read model by those of the engine, which it may have missed changes of. */
import { KEYS_PER_PARTITION } from '../../storage/column-values.js';
import { applyClusterVariable } from './projection.js';
import type { Projection } from '../../projection/projection.js';
import type { RunningState } from '../../restoring/running-state.js';

export function restoreClusterVariables(projection: Projection, running: RunningState, nowMs: number): void {
  const { tables, partitionId } = projection;
  const { position } = running;
  tables.statements.add(`DELETE FROM clusterVariables WHERE key / ${KEYS_PER_PARTITION} = ?`, partitionId);
  for (const variable of running.clusterVariables) {
    applyClusterVariable(tables, { ...variable, intent: 'CREATED', timestamp: nowMs, position, partitionId });
  }
}
