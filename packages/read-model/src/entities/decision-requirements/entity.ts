/** Assembles the entity definition of decision requirements graphs. */
import type { SearchableEntity } from '../entity.js';
import { DECISION_REQUIREMENTS_FIELDS } from './fields.js';
import { DECISION_REQUIREMENTS_MASKING } from './masking.js';
import { projectDecisionRequirements } from './projection.js';
import { DECISION_REQUIREMENTS_RESTORING } from './restoring.js';
import { DECISION_REQUIREMENTS_RETENTION } from './retention.js';
import type { DecisionRequirementsTables } from './row.js';

export const DECISION_REQUIREMENTS: SearchableEntity<
  'decision-requirements',
  DecisionRequirementsTables,
  'DECISION_REQUIREMENTS'
> = {
  ...DECISION_REQUIREMENTS_FIELDS,
  projection: projectDecisionRequirements,
  retention: DECISION_REQUIREMENTS_RETENTION,
  restoring: DECISION_REQUIREMENTS_RESTORING,
  masking: DECISION_REQUIREMENTS_MASKING,
  export: 'Each decision names its graph.',
};
