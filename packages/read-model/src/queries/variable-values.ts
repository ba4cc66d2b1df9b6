/** Every value that certain variables have had in some instances, or in the instances that have called them. */
import type { Access } from '@grevy/protocol';
import { estimatedBytes } from '@grevy/runtime/memory';
import { MASKS_RESULT_SHARE } from '../limits.js';
import { type InstanceMask, InstanceMasks, TOO_LARGE_MASK } from '../masking/instance-masks.js';
import { MaskedNames } from '../masking/masked-names.js';
import { RESULT_LIMIT_BYTES } from '../result-size.js';
import type { Database } from '../storage/sqlite.js';
import type { QueryDefinition } from './query-definition.js';
import { isVisible, keyOf } from './result-rows.js';
import { READ_INSTANCES } from '../search/permissions.js';

export interface VariableValuesQuery {
  readonly processInstanceKeys: readonly string[];
  /** A regular expression for the names of the variables; case does not matter. */
  readonly namePattern: string;
  /** Leaves out the independent texts. A broker of 1.4 ignores this. */
  readonly onlyValues?: boolean;
}

/** Instances without such variables are left out. */
export interface VariableValues extends InstanceMask {
  readonly processInstanceKey: string;
}

export const VARIABLE_VALUES: QueryDefinition<VariableValuesQuery, readonly VariableValues[]> = {
  permission: READ_INSTANCES,
  run: variableValues,
  merge: async (query, shards) =>
    (
      await shards.askOwners(query.processInstanceKeys, (processInstanceKeys) => ({
        ...query,
        processInstanceKeys,
      }))
    ).flat(),
  // These are the very values that masking hides.
  mask: () => Promise.resolve([]),
};

function variableValues(
  database: Database,
  { processInstanceKeys, namePattern, onlyValues = false }: VariableValuesQuery,
  access: Access,
): readonly VariableValues[] {
  const masks = new InstanceMasks(database, MaskedNames.ofPattern(namePattern));
  let freeBytes = RESULT_LIMIT_BYTES * MASKS_RESULT_SHARE;
  return processInstanceKeys.flatMap((processInstanceKey) => {
    if (!isVisible(database, processInstanceKey, access)) return [];
    const mask = masks.of(keyOf(processInstanceKey), !onlyValues);
    if (mask.values.length === 0 && !mask.isTooLarge) return [];
    const bytes = estimatedBytes(mask);
    // Half stays free, so that the small masks of later instances still fit.
    if (bytes > freeBytes / 2) return [{ processInstanceKey, ...TOO_LARGE_MASK }];
    freeBytes -= bytes;
    return [{ processInstanceKey, ...mask }];
  });
}
