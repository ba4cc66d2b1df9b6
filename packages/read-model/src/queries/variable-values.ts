/**
 * Queries every value that the variables with matching names have had in the given process instances and in their callers.
 * Masking needs these values.
 */
import type { Access } from '@grevy/protocol';
import { estimatedBytes } from '@grevy/runtime/memory';
import { MASKS_RESULT_SHARE } from '../limits.js';
import { type InstanceMask, InstanceMasks, TOO_LARGE_MASK } from '../masking/instance-masks.js';
import { MaskedNames } from '../masking/masked-names.js';
import { RESULT_LIMIT_BYTES } from '../result-size.js';
import type { Database } from '../storage/sqlite.js';
import type { QueryDefinition } from './query-definition.js';
import { keyOf, visibleAmong } from './result-rows.js';
import { READ_INSTANCES } from '../search/permissions.js';

export interface VariableValuesQuery {
  readonly processInstanceKeys: readonly string[];
  /** A regular expression for the names of the variables; case does not matter. */
  readonly namePattern: string;
  /** Whether the result omits `independentTexts`, the texts that contain a masked value without being a copy of it. */
  readonly onlyValues?: boolean;
}

/** The masked values of one instance. Instances without matching variables are left out of the result. */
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
  // A caller for whom variables are masked gets an empty result, because this query returns exactly the values that masking
  // hides.
  mask: () => Promise.resolve([]),
};

function variableValues(
  database: Database,
  { processInstanceKeys, namePattern, onlyValues = false }: VariableValuesQuery,
  access: Access,
): readonly VariableValues[] {
  const masks = new InstanceMasks(database, MaskedNames.ofPattern(namePattern));
  let freeBytes = RESULT_LIMIT_BYTES * MASKS_RESULT_SHARE;
  const visible = visibleAmong(database, processInstanceKeys, access);
  const found: VariableValues[] = [];
  for (const processInstanceKey of onlyValues ? masks.readingAhead(visible, keyOf) : visible) {
    const mask = masks.of(keyOf(processInstanceKey), !onlyValues);
    if (mask.values.length === 0 && !mask.isTooLarge && mask.sentences === undefined) continue;
    const bytes = estimatedBytes(mask);
    // The masked values of one instance may take only half of the result's remaining bytes, so that instances with few values
    // still fit afterwards.
    const fits = bytes <= freeBytes / 2;
    if (fits) freeBytes -= bytes;
    found.push({ processInstanceKey, ...(fits ? mask : TOO_LARGE_MASK) });
  }
  return found;
}
