/**
 * The retention rules for decision instances. A decision that a process has evaluated is removed with its process instance. A
 * decision that a client has evaluated directly is removed when it is old enough.
 */
import { IN_INSTANCES, partitionOf, type TableRules } from '../../retention/table-rule.js';
import type { DecisionInstanceTables } from './row.js';

export const DECISION_INSTANCE_RETENTION: TableRules<DecisionInstanceTables> = {
  decisionInstances: {
    partition: partitionOf('evaluation'),
    ofInstance: `instance ${IN_INSTANCES}`,
    trimmed: 'instance = ?1 AND +evaluatedMs < ?2',
    expired: 'instance IS NULL AND evaluatedMs < ?1',
    // `?2` is the number of a decision within its evaluation. The value 0 deletes all decisions of the evaluation.
    deletedWith: { DECISION_INSTANCE: 'evaluation = ?1 AND ?2 IN (0, number)' },
  },
};
