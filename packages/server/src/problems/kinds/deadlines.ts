/** Running instances that are older than the deadline of their version. */
import type { ProblemCheck } from '../problem-check.js';
import { RUNNING, searchOf, summed } from '../summed-groups.js';

export const DEADLINES: ProblemCheck = {
  async find({ ask, nowMs }) {
    const missed = await ask('missed-deadlines', { nowMs });
    return summed(missed, ({ deadlineMs }) => [deadlineMs]).map(({ finding, largest }) => ({
      ...finding,
      search: searchOf({ state: RUNNING, started: `<${new Date(nowMs - largest.deadlineMs).toISOString()}` }),
      deadline: largest.deadline,
      doubt:
        finding.count === 0
          ? `The history lacks the start of instances of '${finding.processDefinitionId}'.`
          : undefined,
    }));
  },
};
