/** Restores the decision requirements graphs that were deployed during a gap in the read model's history. */
import { HISTORY, type Restoring } from '../../restoring/restoring.js';
import { applyDecisionRequirements } from './projection.js';
import type { DecisionRequirementsTables } from './row.js';

export const DECISION_REQUIREMENTS_RESTORING: Restoring<DecisionRequirementsTables> = {
  isDeployed: true,
  fromState: (restoration) =>
    restoration.project(restoration.running.decisionRequirements, 'CREATED', applyDecisionRequirements),
  olderRows: { decisionRequirements: HISTORY },
};
