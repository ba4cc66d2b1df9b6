/** Decisions, and the decision requirements graphs that they belong to. */
import { WITHOUT_VALUES } from '../../masking/entity-masking.js';
import { boolean, integer, key, refer, text, type Source } from '../../search/field.js';
import { entityOf } from '../entity-of.js';

function ofRequirements(source: Source): Source {
  return refer('requirements', 'decisionRequirements', 'key', source);
}

export const DECISION_DEFINITIONS = entityOf('decision-definitions', {
  table: 'decisions',
  tenantId: 'tenantId',
  only: 'isDeleted = 0',
  permission: { name: 'DECISION_DEFINITION.READ_DECISION_DEFINITION', resourceId: 'decisionId' },
  keyField: 'decisionDefinitionKey',
  isReplicated: true,
  masking: WITHOUT_VALUES,
  fields: {
    decisionDefinitionKey: { ...key('key'), isRequired: true },
    decisionDefinitionId: text('decisionId'),
    name: text('name'),
    version: { ...integer('version'), isRequired: true },
    decisionRequirementsKey: { ...key('requirements'), isRequired: true },
    decisionRequirementsId: text(ofRequirements('requirementsId')),
    decisionRequirementsName: text(ofRequirements('name')),
    decisionRequirementsVersion: integer(ofRequirements('version')),
    tenantId: text('tenantId'),
  },
  hidden: {
    isLatestVersion: boolean(`(NOT EXISTS (
      SELECT 1 FROM decisions later WHERE later.decisionId = decisions.decisionId AND
        later.tenantId = decisions.tenantId AND later.version > decisions.version AND later.isDeleted = 0))`),
  },
  constants: {},
});

export const DECISION_REQUIREMENTS = entityOf('decision-requirements', {
  table: 'decisionRequirements',
  tenantId: 'tenantId',
  only: 'isDeleted = 0',
  permission: { name: 'DECISION_REQUIREMENTS_DEFINITION.READ', resourceId: 'requirementsId' },
  keyField: 'decisionRequirementsKey',
  isReplicated: true,
  masking: WITHOUT_VALUES,
  fields: {
    decisionRequirementsKey: { ...key('key'), isRequired: true },
    decisionRequirementsId: text('requirementsId'),
    decisionRequirementsName: text('name'),
    version: { ...integer('version'), isRequired: true },
    resourceName: text('resourceName'),
    tenantId: text('tenantId'),
  },
  constants: {},
});
