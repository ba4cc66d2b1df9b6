/** A process instance repeats no variable, but a filter can search the messages of its active incidents. */
import { type MaskingOf, WITHOUT_VALUES } from '../../masking/entity-masking.js';

export const PROCESS_INSTANCE_MASKING: MaskingOf<'process-instances'> = {
  ...WITHOUT_VALUES,
  searchedTexts: ['errorMessage'],
  textsWithin: {
    kind: 'incidents',
    filter: { kind: 'field', field: 'state', comparison: { operator: '$eq', value: 'ACTIVE' } },
  },
};
