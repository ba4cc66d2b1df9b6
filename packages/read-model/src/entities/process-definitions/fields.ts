/** The searchable fields of process definitions. */
import { boolean, enumeration, integer, key, text } from '../../search/field.js';
import { READ_DEFINITIONS } from '../../search/permissions.js';
import { searchableOf } from '../../search/searchable-of.js';
import { PROCESS_ID, TENANT_ID } from '../shared-fields.js';

/** The SQL condition that a row of `definitions` is draining. */
export const IS_DRAINING = '(definitions.key IN (SELECT definition FROM drainingDefinitions))';

export const PROCESS_DEFINITION_FIELDS = searchableOf('process-definitions', {
  table: 'definitions',
  tenantId: TENANT_ID,
  // Hides a definition that was deleted together with its history (ADR 125). Such a definition is marked as deleted, and no
  // longer has a row in `resources`.
  only: '(isDeleted = 0 OR EXISTS (SELECT 1 FROM resources WHERE resources.key = definitions.key))',
  permission: { name: READ_DEFINITIONS, resourceId: PROCESS_ID },
  keyField: 'processDefinitionKey',
  isReplicated: true,
  fields: {
    processDefinitionKey: { ...key('key'), isRequired: true },
    processDefinitionId: text(PROCESS_ID),
    name: text('name'),
    resourceName: text('resourceName'),
    version: { ...integer('version'), isRequired: true },
    versionTag: text('versionTag'),
    tenantId: text(TENANT_ID),
    hasStartForm: boolean('startFormId IS NOT NULL'),
    state: enumeration(`(isDeleted + ${IS_DRAINING})`, ['ACTIVE', 'DELETED', 'DRAINING']),
  },
  hidden: {
    isLatestVersion: boolean(`(isDeleted = 0 AND NOT EXISTS (
      SELECT 1 FROM definitions later
      WHERE later.process = definitions.process AND later.version > definitions.version AND later.isDeleted = 0))`),
  },
});
