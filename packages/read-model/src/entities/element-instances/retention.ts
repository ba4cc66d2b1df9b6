/** Element instances are removed with their process instance. */
import { COUNTER, PART_OF_INSTANCE, type TableRules } from '../../retention/table-rule.js';
import type { ElementInstanceTables } from './row.js';

export const ELEMENT_INSTANCE_RETENTION: TableRules<ElementInstanceTables> = {
  elementInstances: PART_OF_INSTANCE,
  elementCounts: COUNTER,
  durationCounts: COUNTER,
};
