/** Assembles the entity definition of evaluated decisions. */
import type { SearchableEntity } from '../entity.js';
import { DECISION_INSTANCE_EXPORT } from './export.js';
import { DECISION_INSTANCE_FIELDS } from './fields.js';
import { DECISION_INSTANCE_MASKING } from './masking.js';
import { projectDecisionInstances } from './projection.js';
import { DECISION_INSTANCE_RESTORING } from './restoring.js';
import { DECISION_INSTANCE_RETENTION } from './retention.js';
import type { DecisionInstanceTables } from './row.js';

export const DECISION_INSTANCES: SearchableEntity<
  'decision-instances',
  DecisionInstanceTables,
  'DECISION_EVALUATION'
> = {
  ...DECISION_INSTANCE_FIELDS,
  projection: projectDecisionInstances,
  retention: DECISION_INSTANCE_RETENTION,
  restoring: DECISION_INSTANCE_RESTORING,
  masking: DECISION_INSTANCE_MASKING,
  export: DECISION_INSTANCE_EXPORT,
};
