/** Whether a new definition stores `08:15:00`, where those of earlier releases store `08:15` (ADR 119). */
import type { EngineState } from '../../state/engine-state.js';
import type { BpmnResource, DmnResource } from './deployed-resource.js';

/** False for a model without times, so that deploying it again after an upgrade makes no new version. */
export function keepsZeroSeconds(state: EngineState, file: BpmnResource | DmnResource): boolean {
  return state.featureLevel.has('GREVY_1_2') && file.computesTimes;
}
