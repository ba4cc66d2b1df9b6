/** The schemas for a filter's condition on one field: a plain value, or an object of operators that must all match. */
import type { JsonText } from '@grevy/protocol';
import { adviceOnBound } from '../bounds.js';
import { MAX_PATTERN_LENGTH, MAX_REQUEST_ITEMS } from '../limits.js';
import type { Comparison } from './query.js';
import { listOf, propertiesOf } from './composites.js';
import { jsonOperand, jsonPattern } from './json-operands.js';
import { choice, date, flag, integer, key, text, textOrNumber, textUpTo } from './scalars.js';
import type { Components, Place, Schema } from './schema.js';

type Scalar = string | number | boolean;
type Operator = Comparison['operator'];

const MEMBERSHIP = ['$eq', '$neq', '$exists', '$in', '$notIn'] as const;
const ORDER = ['$eq', '$neq', '$exists', '$gt', '$gte', '$lt', '$lte', '$in'] as const;

const pattern = textUpTo(MAX_PATTERN_LENGTH);

/** The parsed comparisons of one field. This is a class so that a filter can distinguish it from a plain value. */
export class Comparisons {
  constructor(readonly all: readonly Comparison[]) {}
}

function comparisons(operand: Schema<Scalar>, operators: readonly Operator[]): Schema<Comparisons> {
  return {
    read: (json, place) => {
      if (!json.startsWith('{')) {
        const value = operand.read(json, place);
        return value === undefined ? undefined : new Comparisons([{ operator: '$eq', value }]);
      }
      const validationErrors = place.validationErrors.length;
      const all = [...(propertiesOf(json, place) ?? [])].flatMap(([name, each]) =>
        each === 'null' || place.hasEnoughErrors
          ? []
          : (comparison(name, each, operand, operators, place) ?? []),
      );
      if (
        place.selectsTargets &&
        place.validationErrors.length === validationErrors &&
        all.every(excludesNothing)
      ) {
        return place.invalid(
          `The condition ${place.path} has no value, so it would match everything; give it one, or leave it out`,
        );
      }
      return new Comparisons(withoutUnused(all));
    },
    shape: (components) => ({
      oneOf: [
        operand.shape(components),
        {
          type: 'object',
          properties: Object.fromEntries(
            operators.map((name) => [name, operandShape(name, operand, components)]),
          ),
          additionalProperties: false,
        },
      ],
    }),
  };
}

function excludesNothing(comparison: Comparison): boolean {
  return comparison.operator === '$notIn' && comparison.value.length === 0;
}

/**
 * Drops empty `$in` and `$notIn` lists, which the Java client sends beside every other operator. If there is no other comparison,
 * the empty lists are kept and applied.
 */
function withoutUnused(all: readonly Comparison[]): readonly Comparison[] {
  const used = all.filter(({ value }) => !Array.isArray(value) || value.length > 0);
  return used.length > 0 ? used : all;
}

function comparison(
  name: string,
  json: JsonText,
  operand: Schema<Scalar>,
  operators: readonly Operator[],
  place: Place,
): Comparison | undefined {
  const operator = operators.find((each) => each === name);
  const at = place.property(name);
  switch (operator) {
    case undefined:
      return at.invalid(
        `Request property [${at.path}] is no operator here; known are: ${operators.join(', ')}`,
      );
    case '$exists': {
      const value = flag.read(json, at);
      return value === undefined ? undefined : { operator, value };
    }
    case '$in':
    case '$notIn': {
      const value = listOf(operand, MAX_REQUEST_ITEMS).read(json, at);
      return value === undefined ? undefined : { operator, value };
    }
    case '$like': {
      const value = pattern.read(json, at);
      return value === undefined ? undefined : { operator, value };
    }
    default: {
      const value = operand.read(json, at);
      return value === undefined ? undefined : { operator, value };
    }
  }
}

function operandShape(operator: Operator, operand: Schema<Scalar>, components: Components) {
  if (operator === '$exists') return flag.shape(components);
  if (operator === '$like') return pattern.shape(components);
  return operator === '$in' || operator === '$notIn'
    ? listOf(operand, MAX_REQUEST_ITEMS).shape(components)
    : operand.shape(components);
}

/**
 * Returns a schema that passes each parsed comparison through `revise`.
 * @param revise returns undefined for a comparison that it has rejected
 */
function revised(
  schema: Schema<Comparisons>,
  revise: (comparison: Comparison, place: Place) => Comparison | undefined,
): Schema<Comparisons> {
  return {
    ...schema,
    read: (json, place) => {
      const read = schema.read(json, place);
      return read && new Comparisons(read.all.flatMap((each) => revise(each, place) ?? []));
    },
  };
}

export const textComparisons = comparisons(text, [...MEMBERSHIP, '$like']);
/** The comparisons on the whole JSON value of a variable. */
export const contentComparisons = revised(comparisons(jsonOperand, [...MEMBERSHIP, '$like']), (each) =>
  each.operator === '$like' ? { ...each, value: jsonPattern(each.value) } : each,
);
export const valueComparisons = revised(comparisons(text, [...ORDER, '$notIn', '$like']), (each, place) => {
  const advice = /^\$[gl]t/.test(each.operator) ? adviceOnBound(String(each.value)) : undefined;
  return advice === undefined ? each : place.invalid(`The bound at [${place.path}] is unclear. ${advice}`);
});
export const entryComparisons = comparisons(textOrNumber, [...ORDER, '$notIn', '$like']);
export const basicComparisons = comparisons(text, MEMBERSHIP);
export const keyComparisons = comparisons(key, MEMBERSHIP);
export const integerComparisons = comparisons(integer, ORDER);
export const dateComparisons = comparisons(date, ORDER);

export function choiceComparisons(...values: readonly string[]): Schema<Comparisons> {
  return comparisons(choice(...values), ['$eq', '$neq', '$exists', '$in', '$like']);
}

export function choiceComparisonsWithNotIn(...values: readonly string[]): Schema<Comparisons> {
  return comparisons(choice(...values), [...MEMBERSHIP, '$like']);
}
