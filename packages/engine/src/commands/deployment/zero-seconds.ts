/** Decides whether a new definition stores times as `08:15:00`; definitions of earlier releases store `08:15` (ADR 119). */
import type { EngineState } from '../../state/engine-state.js';
import type { BpmnResource, DmnResource } from './deployed-resource.js';

/**
 * Whether the file's new definitions keep zero seconds in stored times. This is false for a model that computes no times, so that
 * redeploying it after an upgrade creates no new version.
 */
export function keepsZeroSeconds(state: EngineState, file: BpmnResource | DmnResource): boolean {
  return state.featureLevel.has('GREVY_1_2') && file.computesTimes;
}
