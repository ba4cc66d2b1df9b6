/**
 * The masking rule for process instances. Their rows contain no variable values. But a search can filter them by the error
 * messages of their active incidents, so masking applies to that filter.
 */
import { type MaskingOf, WITHOUT_VALUES } from '../../masking/entity-masking.js';

export const PROCESS_INSTANCE_MASKING: MaskingOf<'process-instances'> = {
  ...WITHOUT_VALUES,
  searchedTexts: ['errorMessage'],
  textsWithin: {
    kind: 'incidents',
    filter: { kind: 'field', field: 'state', comparison: { operator: '$eq', value: 'ACTIVE' } },
  },
};
