/** The searchable fields of decision requirements graphs. */
import { integer, key, text } from '../../search/field.js';
import { searchableOf } from '../../search/searchable-of.js';

export const DECISION_REQUIREMENTS_FIELDS = searchableOf('decision-requirements', {
  table: 'decisionRequirements',
  tenantId: 'tenantId',
  only: 'isDeleted = 0',
  permission: { name: 'DECISION_REQUIREMENTS_DEFINITION.READ', resourceId: 'requirementsId' },
  keyField: 'decisionRequirementsKey',
  isReplicated: true,
  fields: {
    decisionRequirementsKey: { ...key('key'), isRequired: true },
    decisionRequirementsId: text('requirementsId'),
    decisionRequirementsName: text('name'),
    version: { ...integer('version'), isRequired: true },
    resourceName: text('resourceName'),
    tenantId: text('tenantId'),
  },
});
