/** Evaluates the filter of a search by testing every item. */
import { Violation } from '../../oracle.js';
import type { Json } from '../../product.js';
import { meets, operatorsOf } from './comparison.js';
import type { Condition, SearchRules } from './entity.js';
import { type Item, itemsIn, listIn } from './item.js';

export function matching(items: readonly Item[], filter: Item, rules: SearchRules): readonly Item[] {
  return items.filter((item) => matches(item, filter, rules));
}

function matches(item: Item, filter: Item, rules: SearchRules): boolean {
  return Object.entries(filter).every(([field, operand]) => {
    if (operand === null) return true;
    if (field === '$or') {
      const alternatives = itemsIn(operand);
      return alternatives.length === 0 || alternatives.some((each) => matches(item, each, rules));
    }
    return rules.conditions?.[field]?.(item, operand, filter) ?? meets(fieldOf(item, field), operand);
  });
}

/**
 * Returns a field of an expected item.
 * @throws Violation if the API has a field that the oracle does not compute
 */
export function fieldOf(item: Item, field: string): Json {
  const value = item[field];
  if (value !== undefined) return value;
  throw new Violation(`searches: the oracle has no rule for the field ${field}`, JSON.stringify(item));
}

/**
 * Returns the test for a filter field whose value is a list of comparisons. An item passes if its own list `field` meets every
 * comparison.
 */
export function meetsEach(field: string): Condition {
  return (item, operand) => listIn(operand).every((each) => meets(fieldOf(item, field), each));
}

/**
 * Returns the conditions for filter fields that refer to related entities, such as the elements of an instance. An item matches
 * if one entity in its list `related` meets all of these fields. If every comparison is a negation, all its entities must meet
 * them (spec 20 §5).
 * @param qualifier a field whose comparisons never count as negations
 */
export function onOneOf(
  related: string,
  fields: readonly string[],
  qualifier?: string,
): Readonly<Record<string, Condition>> {
  const condition: Condition = (item, _operand, filter) => {
    const entities = itemsIn(fieldOf(item, related));
    const meetsAll = (entity: Item) => fields.every((field) => meets(fieldOf(entity, field), filter[field]));
    const areAllNegative = fields.every((field) =>
      operatorsOf(filter[field]).every(
        ([operator, operand]) =>
          field !== qualifier && (operator === '$neq' || operator === '$notIn' || operand === false),
      ),
    );
    return areAllNegative ? entities.every(meetsAll) : entities.some(meetsAll);
  };
  return Object.fromEntries(fields.map((field) => [field, condition]));
}
