/** The usage metrics outlive the rows that they count, and have a retention of their own. */
import { USAGE_RETENTION_MS } from '../../limits.js';
import { hourlySums, type TableRules } from '../../retention/table-rule.js';
import type { UsageTables } from './row.js';

export const USAGE_RETENTION: TableRules<UsageTables> = {
  usageCounts: hourlySums(USAGE_RETENTION_MS),
  usageAssignees: hourlySums(USAGE_RETENTION_MS),
};
