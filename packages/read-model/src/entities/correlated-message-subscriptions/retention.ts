/**
 * The retention rules for message correlations. A correlation is removed with its process instance or, if it has none, when it is
 * old enough.
 */
import { IN_INSTANCES, partitionOf, type TableRules } from '../../retention/table-rule.js';
import type { CorrelationTables } from './row.js';

export const CORRELATION_RETENTION: TableRules<CorrelationTables> = {
  correlations: {
    partition: partitionOf('key'),
    ofInstance: `instance ${IN_INSTANCES}`,
    trimmed: 'instance = ?1 AND +correlatedMs < ?2',
    expired: 'instance IS NULL AND correlatedMs < ?1',
  },
};
