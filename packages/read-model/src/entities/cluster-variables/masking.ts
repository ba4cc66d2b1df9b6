/** Masks cluster variables: a variable or one of its fields is hidden if its name is masked. */
import type { MaskingOf } from '../../masking/entity-masking.js';
import { clusterVariableId } from './fields.js';

export const CLUSTER_VARIABLE_MASKING: MaskingOf<'cluster-variables'> = {
  maskRows: (rows, masking) => masking.ofInstances(rows, []),
  searchedTexts: ['value'],
  keyOf: ({ tenantId, name }) => clusterVariableId(tenantId, name),
  unsortable: [],
};
