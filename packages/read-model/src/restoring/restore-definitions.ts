/** Deployed files that the engine has, and the read model perhaps not. */
import type { IntentOf } from '@grevy/protocol';
import {
  applyDecision,
  applyDecisionRequirements,
  applyForm,
  applyProcess,
  applyResource,
} from '../entities/process-definitions/projection.js';
import type { Projection } from '../projection/projection.js';
import type { ProjectedEvent } from '../projection/projected-event.js';
import type { DefinitionType, Entity, RunningState } from './running-state.js';

export function restoreDefinitions(projection: Projection, running: RunningState, nowMs: number): void {
  const { tables, partitionId } = projection;
  const created = <V extends DefinitionType>(
    { key, value }: Entity<V>,
    intent: IntentOf<V>,
  ): ProjectedEvent<V> => ({
    key,
    value,
    intent,
    timestamp: nowMs,
    position: running.position,
    partitionId,
  });
  for (const entity of running.processes) applyProcess(tables, created(entity, 'CREATED'));
  for (const entity of running.decisionRequirements) {
    applyDecisionRequirements(tables, created(entity, 'CREATED'));
  }
  for (const entity of running.decisions) applyDecision(tables, created(entity, 'CREATED'));
  for (const entity of running.forms) applyForm(tables, created(entity, 'CREATED'));
  for (const entity of running.resources) applyResource(tables, created(entity, 'CREATED'));
}
