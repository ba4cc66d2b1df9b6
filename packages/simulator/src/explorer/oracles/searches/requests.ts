/** The processes that can be started by hand, and the requests that a person has started. */
import { PROCESS_DEFINITIONS } from './entities/process-definitions.js';
import { itemsOf } from './entity.js';
import { type Check, expectItems, readItems } from './inspection.js';

export const startableProcesses: Check = async (operation, inspection) => {
  const expected = itemsOf(PROCESS_DEFINITIONS, inspection.history).filter(
    ({ isLatestVersion, hasNoneStartEvent }) => isLatestVersion === true && hasNoneStartEvent === true,
  );
  expectItems({ operation }, await readItems({ operation }, inspection), expected, PROCESS_DEFINITIONS.id);
};
