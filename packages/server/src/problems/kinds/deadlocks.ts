/** Instances in which a token waits at a join that can never fire. They have no incident. */
import type { ProblemCheck } from '../problem-check.js';
import { SEARCHED_KEYS, searchOfKeys, summed } from '../summed-groups.js';

export const DEADLOCKS: ProblemCheck = {
  toleratesLag: true,
  async find({ ask }) {
    const all = await ask('deadlocked-instances', { isPeriodic: true, maxKeys: SEARCHED_KEYS });
    return summed(all, ({ elementId }) => [elementId]).map(({ finding, groups, largest }) => ({
      ...finding,
      search: searchOfKeys(groups.flatMap(({ processInstanceKeys }) => processInstanceKeys)),
      elementId: largest.elementId,
      elementName: largest.elementName ?? undefined,
    }));
  },
};
