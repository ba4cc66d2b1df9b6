/** The searchable fields of cluster variables. */
import { MAX_INLINE_VALUE_LENGTH } from '../../limits.js';
import { boolean, enumeration, json, text } from '../../search/field.js';
import { searchableOf } from '../../search/searchable-of.js';

const METADATA = '(SELECT metadata FROM clusterVariableMetadata m WHERE m.key = clusterVariables.key)';

/**
 * Builds the id by which a cluster variable is looked up, because the API has no key for it. A slash is a safe separator, because
 * a variable's name cannot contain one.
 */
export function clusterVariableId(tenantId: string | null, name: string): string {
  return `${name}/${tenantId ?? ''}`;
}

export const CLUSTER_VARIABLE_FIELDS = searchableOf('cluster-variables', {
  table: 'clusterVariables',
  tenantId: undefined,
  tenantIds: "iif(tenantId = '', '[]', json_array(tenantId))",
  permission: { name: 'CLUSTER_VARIABLE.READ', resourceId: 'name' },
  keyField: 'id',
  isReplicated: true,
  fields: {
    name: { ...text('name'), isRequired: true },
    value: {
      ...text('clusterVariables.value'),
      shown: `substr(clusterVariables.value, 1, ${MAX_INLINE_VALUE_LENGTH})`,
    },
    scope: enumeration("(tenantId <> '')", ['GLOBAL', 'TENANT']),
    tenantId: text("nullif(tenantId, '')"),
    isTruncated: boolean(`length(clusterVariables.value) > ${MAX_INLINE_VALUE_LENGTH}`),
    kind: enumeration('refersToSecrets', ['JSON', 'SECRET_REFERENCE']),
    metadata: json(METADATA, {}),
  },
  maps: { metadata: METADATA },
  hidden: {
    id: {
      ...text("name || '/' || tenantId"),
      equals: (id) => ({
        sql: "(name = ? AND name || '/' || tenantId = ?)",
        parameters: [String(id).split('/')[0] ?? '', id],
      }),
    },
  },
  whole: { value: text('clusterVariables.value') },
});
