/** Cluster variables, as they can be searched. Every caller sees the global ones. */
import { MAX_INLINE_VALUE_LENGTH } from '../../limits.js';
import { HIDDEN } from '../../masking/masked-names.js';
import { boolean, enumeration, text } from '../../search/field.js';
import { entityOf } from '../entity-of.js';

/** The API has no key for them, so `find` looks for this. A name has no slash. */
export function clusterVariableId(tenantId: string | null, name: string): string {
  return `${name}/${tenantId ?? ''}`;
}

export const CLUSTER_VARIABLES = entityOf('cluster-variables', {
  table: 'clusterVariables',
  tenantId: undefined,
  tenantIds: "iif(tenantId = '', '[]', json_array(tenantId))",
  permission: { name: 'CLUSTER_VARIABLE.READ', resourceId: 'name' },
  keyField: 'id',
  isReplicated: true,
  masking: {
    maskRows: (rows, { names }) =>
      Promise.resolve(rows.map((row) => (names.has(String(row['name'])) ? { ...row, value: HIDDEN } : row))),
    searchedTexts: [],
    unsortable: [],
  },
  fields: {
    name: { ...text('name'), isRequired: true },
    value: {
      ...text('clusterVariables.value'),
      shown: `substr(clusterVariables.value, 1, ${MAX_INLINE_VALUE_LENGTH})`,
    },
    scope: enumeration("(tenantId <> '')", ['GLOBAL', 'TENANT']),
    tenantId: text("nullif(tenantId, '')"),
    isTruncated: boolean(`length(clusterVariables.value) > ${MAX_INLINE_VALUE_LENGTH}`),
  },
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
  constants: { kind: 'JSON', metadata: {} },
});
