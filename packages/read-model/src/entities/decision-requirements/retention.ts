/** Decision requirements graphs stay. A deletion with history removes only their file (ADR 198). */
import { DEPLOYED, type TableRules } from '../../retention/table-rule.js';
import type { DecisionRequirementsTables } from './row.js';

export const DECISION_REQUIREMENTS_RETENTION: TableRules<DecisionRequirementsTables> = {
  decisionRequirements: DEPLOYED,
};
