/**
 * The retention rule for decision requirements graphs. A graph is removed only after it has been deleted together with its
 * history, and no row refers to it or to its decisions any more.
 */
import { deletableResource, type TableRules } from '../../retention/table-rule.js';
import type { DecisionRequirementsTables } from './row.js';

export const DECISION_REQUIREMENTS_RETENTION: TableRules<DecisionRequirementsTables> = {
  decisionRequirements: deletableResource('decisionRequirements', {
    references: [
      ['auditLog', 'coalesce(requirements, (SELECT d.requirements FROM decisions d WHERE d.key = decision))'],
      ['decisionInstances', 'requirements'],
    ],
  }),
};
