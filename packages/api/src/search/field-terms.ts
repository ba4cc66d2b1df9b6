/** Defines the kinds of search terms, such as IDs, keys and dates, that filter by a single field. */
import { containing, dateCondition, integerCondition, keyCondition, textCondition } from './conditions.js';
import type { TermDefinition } from './terms.js';

export const idTerm = fieldTerm({ value: 'ID' }, textCondition);
export const keyTerm = fieldTerm({ value: 'KEY' }, keyCondition);
export const integerTerm = fieldTerm({ value: 'NUMBER' }, integerCondition);
export const dateTerm = fieldTerm({ value: 'DATE', isText: true }, dateCondition);
export const partOfTextTerm = fieldTerm({ value: 'TEXT', isText: true }, containing);

function fieldTerm(
  kind: Omit<TermDefinition, 'meaning' | 'filter'>,
  conditionOf: (value: string, term: string) => unknown,
) {
  return (field: string, meaning: string): TermDefinition => ({
    ...kind,
    meaning,
    filter: (value, term) => ({ [field]: conditionOf(value, term) }),
  });
}
