/**
 * Evaluates filters on the values of variables (docs/reference/search.md, "Values"). A variable is an item with `name` and
 * `value`.
 */
import { isDeepStrictEqual } from 'node:util';
import type { Json } from '../../product.js';
import { hasSign, isLike, meets, operatorsOf } from './comparison.js';
import type { Condition } from './entity.js';
import { fieldOf } from './filter.js';
import { isItem, isList, type Item, itemsIn, listIn, textIn } from './item.js';

const NUMBER = /^-?\d+(\.\d+)?([eE][+-]?\d+)?$/;
const DATE = /^\d{4}-\d\d-\d\d(T[\d:.]+Z)?$/;

/** Whether two JSON texts describe the same value, regardless of their formatting. */
export function isSameJson(value: Json, operand: Json): boolean {
  return isDeepStrictEqual(parsed(value), parsed(operand));
}

function parsed(text: Json | undefined): Json | undefined {
  try {
    return JSON.parse(textIn(text)) as Json;
  } catch {
    return undefined;
  }
}

/**
 * Returns the condition for the filters `variables`, `processInstanceVariables` and `localVariables`. It tests the variables in
 * the item's `field`.
 */
export function hasVariables(field: string): Condition {
  return (item, operand) =>
    itemsIn(operand).every(({ name, value: condition }) => {
      const named = itemsIn(fieldOf(item, field)).filter((variable) => variable['name'] === name);
      return operatorsOrExistence(condition).every(([operator, each]) =>
        operator === '$exists'
          ? named.length > 0 === each
          : named.some(({ value = null }) =>
              meets(value, { [operator]: asJson(operator, each) }, isSameJson),
            ),
      );
    });
}

/** Converts an operand to JSON text. An operand that is not valid JSON is taken as a plain string. */
function asJson(operator: string, operand: Json): Json {
  if (isList(operand)) return operand.map((each) => asJson(operator, each));
  return operator !== '$like' && parsed(operand) === undefined ? JSON.stringify(operand) : operand;
}

/** The filter `values` of process instances, whose operands are plain text. */
export const hasValues: Condition = (instance, operand) =>
  itemsIn(operand).every(({ path, isDeep, value: condition }) => {
    const variables = itemsIn(fieldOf(instance, 'variables'));
    const values =
      typeof path === 'string'
        ? variables.flatMap((variable) => valuesOfPath(variable, path))
        : valuesWithoutPath(instance, variables, isDeep === true);
    // If the filter has no path and its operand matches a process ID, it selects the instances of that process.
    const processIds = path === undefined && isDeep !== true ? fieldOf(instance, 'everyProcessId') : [];
    return operatorsOrExistence(condition).every(([operator, each]) => {
      if (listIn(processIds).some((id) => meets(id, { [operator]: each })))
        return meets(fieldOf(instance, 'processDefinitionId'), { [operator]: each });
      if (operator === '$exists' || (operator === '$like' && each === '*')) return values.length > 0;
      if (operator === '$neq' || operator === '$notIn')
        return variables.some((variable) => lacksValue(variable, textIn(path), each));
      return values.flatMap(scalarsOfList).some((value) => meetsAsText(value, operator, each));
    });
  });

/**
 * Whether a variable matches `$neq` or `$notIn` at a path. The path must exist or run into an empty list, and no value at the
 * path may equal the operand.
 */
function lacksValue(variable: Item, path: string, operand: Json): boolean {
  const found = valuesOfPath(variable, path);
  const steps = path.split('.');
  const onTheWay = steps.flatMap((_, index) => valuesOfPath(variable, steps.slice(0, index).join('.')));
  const hasEmptyList = (value: Json): boolean =>
    isList(value) && (value.length === 0 || value.some(hasEmptyList));
  return (
    (found.length > 0 || onTheWay.some(hasEmptyList)) &&
    !found.flatMap(scalarsOfList).some((value) => meetsAsText(value, '$in', operand))
  );
}

function operatorsOrExistence(condition: Json | undefined): ReturnType<typeof operatorsOf> {
  const operators = operatorsOf(condition);
  return operators.length > 0 ? operators : [['$exists', true]];
}

function valuesOfPath({ name, value }: Item, path: string): readonly Json[] {
  if (!`${path}.`.startsWith(`${textIn(name)}.`)) return [];
  return valuesAt(parsed(value) ?? null, path.slice(textIn(name).length).split('.').slice(1));
}

function valuesAt(value: Json, fields: readonly string[]): readonly Json[] {
  const [field, ...rest] = fields;
  if (field === undefined) return [value];
  if (isList(value)) return value.flatMap((each) => valuesAt(each, fields));
  const inner = isItem(value) && Object.hasOwn(value, field) ? value[field] : undefined;
  return inner === undefined ? [] : valuesAt(inner, rest);
}

function valuesWithoutPath(instance: Item, variables: readonly Item[], isDeep: boolean): readonly Json[] {
  const labels = [instance['businessId'] ?? null, ...listIn(instance['tags'])].filter(
    (each) => each !== null,
  );
  const values = variables.map(({ value }) => parsed(value) ?? null);
  return [
    ...labels,
    ...(isDeep
      ? [...values, ...values.flatMap(leavesOf)]
      : values.filter((value) => !isList(value) && !isItem(value))),
  ];
}

function leavesOf(value: Json): readonly Json[] {
  return isList(value) || isItem(value) ? Object.values(value).flatMap(leavesOf) : [value];
}

function scalarsOfList(value: Json): readonly Json[] {
  if (isList(value)) return value.flatMap(scalarsOfList);
  return isItem(value) ? [] : [value];
}

function meetsAsText(value: Json, operator: string, operand: Json): boolean {
  const text = textIn(value);
  const isEqual = (each: Json) =>
    text === textIn(each) || (typeof value === 'number' && isSameJson(text, each));
  if (operator === '$like') return isLike(text, textIn(operand));
  if (operator === '$eq' || operator === '$in') return [operand].flat().some(isEqual);
  if (typeof value === 'boolean' || value === null) return false;
  const bound = textIn(operand);
  if (NUMBER.test(bound)) return NUMBER.test(text) && hasSign(operator, Number(text) - Number(bound));
  if (DATE.test(bound) && DATE.test(text)) return hasSign(operator, Date.parse(text) - Date.parse(bound));
  if (DATE.test(bound) || DATE.test(text)) return false;
  return !NUMBER.test(text) && hasSign(operator, Number(text > bound) - Number(text < bound));
}

/** Returns every path into a variable together with the scalar at its end, for generating filters. */
export function pathsOf({ name, value }: Item): readonly (readonly [path: string, text: string])[] {
  const within = (path: string, json: Json): ReturnType<typeof pathsOf> => {
    if (isList(json)) return json.flatMap((each) => within(path, each));
    if (!isItem(json)) return [[path, textIn(json)]];
    return Object.entries(json).flatMap(([field, each]) => within(`${path}.${field}`, each));
  };
  return within(textIn(name), parsed(value) ?? null);
}
