/** A cluster variable is hidden if its name is masked. */
import type { MaskingOf } from '../../masking/entity-masking.js';
import { HIDDEN } from '../../masking/masked-names.js';

export const CLUSTER_VARIABLE_MASKING: MaskingOf<'cluster-variables'> = {
  maskRows: (rows, { names }) =>
    Promise.resolve(rows.map((row) => (names.has(row.name) ? { ...row, value: HIDDEN } : row))),
  searchedTexts: [],
  unsortable: [],
};
