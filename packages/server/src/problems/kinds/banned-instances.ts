/** Running instances that an error of the engine has stopped. They have no incident. */
import { FEATURE_LEVELS } from '@grevy/protocol';
import type { ProblemCheck } from '../problem-check.js';
import { RUNNING, searchOf, summed } from '../summed-groups.js';

/** No search term finds these instances, so the search names some of them. */
const SEARCHED_KEYS = 20;

export const BANNED_INSTANCES: ProblemCheck = {
  featureLevel: FEATURE_LEVELS.GREVY_1_3,
  toleratesLag: true,
  async find({ ask }) {
    return summed(await ask('banned-instances', {}), () => []).map(({ finding, groups }) => {
      const keys = groups.slice(0, SEARCHED_KEYS).map(({ processInstanceKey }) => processInstanceKey);
      return { ...finding, search: searchOf({ state: RUNNING, key: keys.join() }) };
    });
  },
};
