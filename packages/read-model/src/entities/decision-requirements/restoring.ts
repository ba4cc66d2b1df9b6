/** Restores the decision requirements graphs that were deployed during a gap in the read model's history. */
import { HISTORY, type Restoring } from '../../restoring/restoring.js';
import { applyDecisionRequirements } from './projection.js';
import type { DecisionRequirementsTables } from './row.js';

export const DECISION_REQUIREMENTS_RESTORING: Restoring<DecisionRequirementsTables> = {
  isDeployed: true,
  fromState: async (restoration) => {
    const { tables, running } = restoration;
    await restoration.each(running.decisionRequirements, (entry) =>
      applyDecisionRequirements(tables, restoration.eventOf(entry, 'CREATED')),
    );
  },
  olderRows: { decisionRequirements: HISTORY },
};
