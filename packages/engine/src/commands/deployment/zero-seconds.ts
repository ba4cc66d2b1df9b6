/** Decides whether a new definition stores times as `08:15:00`; one without the flag stores `08:15` (ADR 119). */
import type { BpmnResource, DmnResource } from './deployed-resource.js';

/**
 * Whether the file's new definitions store a time with zero seconds as `08:15:00` instead of `08:15`. The flag stays false for a
 * model that computes no times. For such a model, setting it would only create a needless new version on redeployment after an
 * upgrade.
 */
export function keepsZeroSeconds(file: BpmnResource | DmnResource): boolean {
  return file.computesTimes;
}
