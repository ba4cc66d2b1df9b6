/** Process definitions, as they can be searched. */
import { WITHOUT_VALUES } from '../../masking/entity-masking.js';
import { boolean, enumeration, integer, key, text } from '../../search/field.js';
import { entityOf } from '../entity-of.js';
import { PROCESS_ID, TENANT_ID } from '../sources.js';
import { READ_DEFINITIONS } from '../../search/permissions.js';

export const PROCESS_DEFINITIONS = entityOf('process-definitions', {
  table: 'definitions',
  tenantId: TENANT_ID,
  // A definition that was deleted with its history has no file any more (ADR 198).
  only: '(isDeleted = 0 OR EXISTS (SELECT 1 FROM resources WHERE resources.key = definitions.key))',
  permission: { name: READ_DEFINITIONS, resourceId: PROCESS_ID },
  keyField: 'processDefinitionKey',
  isReplicated: true,
  masking: WITHOUT_VALUES,
  fields: {
    processDefinitionKey: { ...key('key'), isRequired: true },
    processDefinitionId: text(PROCESS_ID),
    name: text('name'),
    resourceName: text('resourceName'),
    version: { ...integer('version'), isRequired: true },
    versionTag: text('versionTag'),
    tenantId: text(TENANT_ID),
    hasStartForm: boolean('startFormId IS NOT NULL'),
    state: enumeration('isDeleted', ['ACTIVE', 'DELETED']),
  },
  hidden: {
    isLatestVersion: boolean(`(isDeleted = 0 AND NOT EXISTS (
      SELECT 1 FROM definitions later
      WHERE later.process = definitions.process AND later.version > definitions.version AND later.isDeleted = 0))`),
  },
  constants: {},
});
