/**
 * The masking rule of process instances. They contain no variable values, but filters on the messages of their active incidents
 * must be masked.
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
