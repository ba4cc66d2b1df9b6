/** Analyses the target of a migration, for the variables in its dry run. */
import type { BoundModel } from '@grevy/api';
import {
  readModelData,
  SkippedWrites,
  withMappedIds,
  type Contract,
  type InstanceState,
  type SkippedWrite,
} from '@grevy/bpmn/data-flow';
import { follow, readBound } from './linked-models.js';

export interface MigratedInstances {
  readonly target: readonly BoundModel[];
  readonly mappingInstructions: Parameters<typeof withMappedIds>[1];
  readonly instances: readonly InstanceState[];
}

/** For each instance; undefined if the target is too large for the analysis. */
export type SkippedWritesByInstance = readonly (readonly SkippedWrite[])[] | undefined;

/** Undefined if the target is too large. */
export function analyseTarget(target: readonly BoundModel[], contract?: Contract): SkippedWrites | undefined {
  const { process, sources } = follow(readBound(target));
  const models = readModelData(sources, contract);
  const skipped = new SkippedWrites(process, models);
  return models.budget.isExhausted ? undefined : skipped;
}

export function findSkippedWrites({
  target,
  mappingInstructions,
  instances,
}: MigratedInstances): SkippedWritesByInstance {
  const skipped = analyseTarget(target);
  return skipped && instances.map((instance) => skipped.of(withMappedIds(instance, mappingInstructions)));
}
