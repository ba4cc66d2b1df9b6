/** The retention rule of decision definitions: they are removed together with their decision requirements graph. */
import { DEPLOYED, type TableRules } from '../../retention/table-rule.js';
import type { DecisionDefinitionTables } from './row.js';

export const DECISION_DEFINITION_RETENTION: TableRules<DecisionDefinitionTables> = {
  decisions: { ...DEPLOYED, ownerKey: 'requirements' },
};
