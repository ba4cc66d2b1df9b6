/** An evaluated decision is removed with its process instance. A decision that a client has evaluated expires by itself. */
import { IN_INSTANCES, partitionOf, type TableRules } from '../../retention/table-rule.js';
import type { DecisionInstanceTables } from './row.js';

export const DECISION_INSTANCE_RETENTION: TableRules<DecisionInstanceTables> = {
  decisionInstances: {
    partition: partitionOf('evaluation'),
    ofInstance: `instance ${IN_INSTANCES}`,
    trimmed: 'instance = ?1 AND +evaluatedMs < ?2',
    expired: 'instance IS NULL AND evaluatedMs < ?1',
    // The number 0 stands for all decisions of the evaluation.
    deletedWith: { DECISION_INSTANCE: 'evaluation = ?1 AND ?2 IN (0, number)' },
  },
};
