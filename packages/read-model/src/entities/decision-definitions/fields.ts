/** The searchable fields of decision definitions. */
import { boolean, integer, key, refer, type Source, text } from '../../search/field.js';
import { searchableOf } from '../../search/searchable-of.js';

function ofRequirements(source: Source): Source {
  return refer('requirements', 'decisionRequirements', 'key', source);
}

export const DECISION_DEFINITION_FIELDS = searchableOf('decision-definitions', {
  table: 'decisions',
  tenantId: 'tenantId',
  only: 'isDeleted = 0',
  permission: { name: 'DECISION_DEFINITION.READ_DECISION_DEFINITION', resourceId: 'decisionId' },
  keyField: 'decisionDefinitionKey',
  isReplicated: true,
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
});
