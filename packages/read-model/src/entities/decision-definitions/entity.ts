/** Assembles the entity definition of decision definitions. */
import type { SearchableEntity } from '../entity.js';
import { DECISION_DEFINITION_EXPORT } from './export.js';
import { DECISION_DEFINITION_FIELDS } from './fields.js';
import { DECISION_DEFINITION_MASKING } from './masking.js';
import { projectDecisionDefinitions } from './projection.js';
import { DECISION_DEFINITION_RESTORING } from './restoring.js';
import { DECISION_DEFINITION_RETENTION } from './retention.js';
import type { DecisionDefinitionTables } from './row.js';

export const DECISION_DEFINITIONS: SearchableEntity<
  'decision-definitions',
  DecisionDefinitionTables,
  'DECISION'
> = {
  ...DECISION_DEFINITION_FIELDS,
  projection: projectDecisionDefinitions,
  retention: DECISION_DEFINITION_RETENTION,
  restoring: DECISION_DEFINITION_RESTORING,
  masking: DECISION_DEFINITION_MASKING,
  export: DECISION_DEFINITION_EXPORT,
};
