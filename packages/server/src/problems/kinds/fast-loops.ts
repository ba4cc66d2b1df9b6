/** Instances that loop through a worker without a pause. Such a loop may be wanted, so the engine does not stop it. */
import type { ProblemCheck } from '../problem-check.js';
import { searchOfKeys, summed } from '../summed-groups.js';

export const FAST_LOOPS: ProblemCheck = {
  async find({ ask, nowMs }) {
    // The findings are not grouped by element, because each check may catch the same loop at a different element.
    return summed(await ask('fast-loops', { nowMs }), () => []).map(({ finding, groups, largest }) => ({
      ...finding,
      search: searchOfKeys(groups.map(({ processInstanceKey }) => processInstanceKey)),
      elementId: largest.elementId,
      elementName: largest.elementName ?? undefined,
      // The finding may be transient, because a loop that pages through a result ends by itself.
      mayBeTransient: true,
    }));
  },
};
