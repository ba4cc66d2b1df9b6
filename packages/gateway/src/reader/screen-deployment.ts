/** Parses a deployment before it is sent, so that a deployment over its parsing budget costs no partition any time (ADR 185). */
import {
  readEachResource,
  rejectionReasonOf,
  ResourceOverBudget,
  type ReadLimits,
} from '@grevy/engine/deployment';
import type { FeelRuntime } from '@grevy/feel';
import type { ModelWarning } from '@grevy/protocol';
import { modelWarnings, type ModelFile } from '../model-warnings/model-warnings.js';

export type Screening =
  | { readonly isOverBudget: true; readonly reason: string }
  | { readonly isOverBudget: false; readonly warnings: readonly ModelWarning[] };

/**
 * Checks only the parsing budget, and collects warnings. Other errors are left to the partition, which knows the cluster
 * variables and its own settings.
 */
export function screenDeployment(
  files: readonly ModelFile[],
  runtime: FeelRuntime,
  limits?: ReadLimits,
): Screening {
  const results = readEachResource(
    files.map(({ name, content }) => ({ resourceName: name, resource: content })),
    { evaluation: { runtime }, allowsStraightThroughLoops: false, limits },
  );
  const reason = rejectionReasonOf(
    results.filter(({ rejection }) => rejection instanceof ResourceOverBudget),
  );
  return reason === undefined
    ? { isOverBudget: false, warnings: modelWarnings(files) }
    : { isOverBudget: true, reason };
}
