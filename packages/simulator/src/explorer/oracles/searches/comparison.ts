/** Evaluates the comparison operators of search filters (spec 20 §4). */
import type { Json } from '../../product.js';
import { isItem, isList, listIn, textIn } from './item.js';

const DATE = /^\d{4}-\d\d-\d\dT\d\d:\d\d/;

/**
 * Returns the operators of a condition. A plain value means `$eq`. Empty lists next to other operators are ignored, because
 * generated clients send them for unset fields.
 */
export function operatorsOf(condition: Json | undefined): readonly (readonly [string, Json])[] {
  if (!isItem(condition)) return condition === undefined || condition === null ? [] : [['$eq', condition]];
  const given = Object.entries(condition).filter(([, operand]) => operand !== null);
  const used = given.filter(([, operand]) => !isList(operand) || operand.length > 0);
  return used.length > 0 ? used : given;
}

type Equality = (value: Json, operand: Json) => boolean;

/**
 * Whether a field meets a condition. A list matches if any of its values does, or for `$neq` and `$notIn` if none is equal. Null
 * counts as an empty list.
 */
export function meets(field: Json, condition: Json | undefined, isEqual: Equality = isSameValue): boolean {
  const values = isList(field) ? field : field === null ? [] : [field];
  const has = (operand: Json) => values.some((value) => isEqual(value, operand));
  return operatorsOf(condition).every(([operator, operand]) => {
    switch (operator) {
      case '$eq':
        return has(operand);
      case '$neq':
        return !has(operand);
      case '$in':
        return listIn(operand).some(has);
      case '$notIn':
        return !listIn(operand).some(has);
      case '$exists':
        return values.length > 0 === operand;
      case '$like':
        return values.some((value) => isLike(textIn(value), textIn(operand)));
      default:
        return values.some((value) => hasSign(operator, numberOf(value) - numberOf(operand)));
    }
  });
}

export function hasSign(operator: string, difference: number): boolean {
  const result = { $gt: difference > 0, $gte: difference >= 0, $lt: difference < 0, $lte: difference <= 0 }[
    operator
  ];
  if (result === undefined) throw new Error(`The oracle of searches does not know the operator ${operator}.`);
  return result;
}

function isSameValue(value: Json, operand: Json): boolean {
  return DATE.test(textIn(value)) ? numberOf(value) === numberOf(operand) : textIn(value) === textIn(operand);
}

function numberOf(value: Json): number {
  return DATE.test(textIn(value)) ? Date.parse(textIn(value)) : Number(value);
}

export function isLike(text: string, pattern: string): boolean {
  const expression = pattern.replace(/\\?./gsu, (token) => {
    if (token === '*' || token === '?') return token === '*' ? '.*' : '.';
    const character = token.replace(/^\\(?=.)/su, '');
    return `\\u{${(character.codePointAt(0) ?? 0).toString(16)}}`;
  });
  return new RegExp(`^${expression}$`, 'su').test(text);
}
