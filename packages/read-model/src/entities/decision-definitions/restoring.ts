/** Restores the decision definitions that were deployed during a gap in the read model's history. */
import { HISTORY, type Restoring } from '../../restoring/restoring.js';
import { applyDecision } from './projection.js';
import type { DecisionDefinitionTables } from './row.js';

export const DECISION_DEFINITION_RESTORING: Restoring<DecisionDefinitionTables> = {
  isDeployed: true,
  fromState: (restoration) => restoration.project(restoration.running.decisions, 'CREATED', applyDecision),
  olderRows: { decisions: HISTORY },
};
