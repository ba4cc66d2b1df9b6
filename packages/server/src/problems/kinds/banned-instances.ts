/**
 * Finds banned process instances, which are running instances that an unexpected engine error has stopped. They have no incident.
 */
import type { ProblemCheck } from '../problem-check.js';
import { searchOfKeys, summed } from '../summed-groups.js';

export const BANNED_INSTANCES: ProblemCheck = {
  toleratesLag: true,
  async find({ ask }) {
    return summed(await ask('banned-instances', {}), () => []).map(({ finding, groups }) => {
      const keys = groups.map(({ processInstanceKey }) => processInstanceKey);
      return { ...finding, search: searchOfKeys(keys) };
    });
  },
};
