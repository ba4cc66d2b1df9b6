/** The searchable fields of resources such as RPA scripts. Processes, decisions and forms are not part of this search. */
import { integer, key, text } from '../../search/field.js';
import { searchableOf } from '../../search/searchable-of.js';

export const RESOURCE_FIELDS = searchableOf('resources', {
  table: 'linkedResources',
  tenantId: 'tenantId',
  only: 'isDeleted = 0',
  permission: { name: 'RESOURCE.READ', resourceId: 'resourceId' },
  keyField: 'resourceKey',
  isReplicated: true,
  fields: {
    resourceKey: { ...key('key'), isRequired: true },
    resourceId: text('resourceId'),
    resourceName: text('resourceName'),
    version: { ...integer('version'), isRequired: true },
    versionTag: text("nullif(versionTag, '')"),
    tenantId: text('tenantId'),
  },
  hidden: {
    deploymentKey: key('(SELECT deployment FROM resourceDeployments d WHERE d.key = linkedResources.key)'),
  },
});
