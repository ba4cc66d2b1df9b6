/** Restores the decision definitions that were deployed in a gap. */
import { HISTORY, type Restoring } from '../../restoring/restoring.js';
import { applyDecision } from './projection.js';
import type { DecisionDefinitionTables } from './row.js';

export const DECISION_DEFINITION_RESTORING: Restoring<DecisionDefinitionTables> = {
  isDeployed: true,
  fromState: (restoration) => {
    const { tables, running } = restoration;
    for (const entry of running.decisions) applyDecision(tables, restoration.eventOf(entry, 'CREATED'));
  },
  olderRows: { decisions: HISTORY },
};
