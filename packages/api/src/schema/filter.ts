/**
 * Filters of searches and batch operations, read into what the read model understands.
 *
 * Invariant: a field that the contract does not know is refused, never ignored.
 */
import type { Comparison, Filter } from './query.js';
import { MAX_FILTER_COMPARISONS, MAX_FILTER_CONDITIONS } from '../limits.js';
import { Comparisons, contentComparisons, entryComparisons, valueComparisons } from './comparisons.js';
import {
  checkProperties,
  type Fields,
  listOf,
  mapOf,
  object,
  propertiesOf,
  shapeOfFields,
} from './composites.js';
import { type Schema, optional } from './schema.js';
import { flag, text, timeZone, variablePath } from './scalars.js';

export const EVERYTHING: Filter = { kind: 'all', filters: [] };

/**
 * A filter condition other than a comparison of one field. This is a class so that a filter can distinguish it from a plain
 * value.
 */
export class FilterCondition {
  constructor(readonly filter: Filter) {}
}

/** Returns the schema of a filter whose given fields must all match. */
export function filter(fields: Fields): Schema<Filter> {
  return {
    read: (json, place) => {
      const properties = propertiesOf(json, place);
      if (properties === undefined) return undefined;
      checkProperties(properties, fields, 'refused', place);
      const filters = [...properties].flatMap(([name, each]) => {
        if (each === 'null' || !Object.hasOwn(fields, name)) return [];
        const value = fields[name]?.read(each, place.property(name));
        return value === undefined ? [] : filtersOf(name, value);
      });
      const count = comparisonCount(filters);
      if (count > MAX_FILTER_COMPARISONS) return place.exceeds(count, MAX_FILTER_COMPARISONS, 'comparisons');
      return { kind: 'all', filters };
    },
    shape: (components) =>
      shapeOfFields(
        Object.fromEntries(Object.entries(fields).map(([name, schema]) => [name, optional(schema)])),
        'refused',
        components,
      ),
  };
}

function comparisonCount(filters: readonly Filter[]): number {
  return filters.reduce((sum, each) => sum + ('filters' in each ? comparisonCount(each.filters) : 1), 0);
}

function filtersOf(field: string, value: unknown): readonly Filter[] {
  if (value instanceof FilterCondition) return [value.filter];
  if (value instanceof Comparisons) {
    return value.all.map((comparison) => ({ kind: 'field', field, comparison }));
  }
  if (typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean') {
    return [{ kind: 'field', field, comparison: { operator: '$eq', value } }];
  }
  throw new TypeError(`The filter field ${field} has a schema that filters cannot use`);
}

function condition<T>(schema: Schema<T>, meaning: (value: T) => Filter): Schema<FilterCondition> {
  return {
    read: (json, place) => {
      const value = schema.read(json, place);
      return value === undefined ? undefined : new FilterCondition(meaning(value));
    },
    shape: (components) => schema.shape(components),
  };
}

/**
 * The comparison for a variable that has no condition on its value. Without a comparison, the filter would ignore the variable's
 * name.
 */
const EXISTS: Comparison = { operator: '$exists', value: true };

/**
 * Returns the parsed comparisons, or `EXISTS` if there are none.
 * @param value undefined if the comparisons were rejected
 */
function comparisonsOf(value: Comparisons | undefined): readonly Comparison[] {
  return value === undefined || value.all.length === 0 ? [EXISTS] : value.all;
}

function conditionsOnVariables(scope: { readonly isLocal?: true }): Schema<FilterCondition> {
  return condition(
    listOf(object({ name: text, value: contentComparisons }, 'refused'), MAX_FILTER_CONDITIONS),
    (variables) => ({
      kind: 'all',
      filters: variables.flatMap(({ name, value }) =>
        comparisonsOf(value).map((comparison) => ({ kind: 'variable', name, comparison, ...scope }) as const),
      ),
    }),
  );
}

/** The condition that all listed variables exist with the given values, which are JSON text. */
export const variableConditions = conditionsOnVariables({});

/** Like `variableConditions`, but for the local variables of a user task. */
export const localVariableConditions = conditionsOnVariables({ isLocal: true });

/** The condition that a process instance has all listed values in its variables. `ValueFilter` describes each entry. */
export const valueConditions = condition(
  listOf(
    object(
      {
        path: optional(variablePath),
        isDeep: optional(flag),
        timeZone: optional(timeZone),
        value: valueComparisons,
      },
      'refused',
    ),
    MAX_FILTER_CONDITIONS,
  ),
  (values) => ({
    kind: 'all',
    filters: values.flatMap(({ path, isDeep, timeZone: zone, value }) =>
      comparisonsOf(value)
        .map((comparison) => (zone === undefined ? comparison : { ...comparison, timeZone: zone }))
        .map((comparison) => ({ kind: 'value', path, isDeep, comparison }) as const),
    ),
  }),
);

/** Returns the schema of a list of comparisons on a list field. Each comparison must match some item of that field. */
export function itemConditions(field: string, comparisons: Schema<unknown>): Schema<FilterCondition> {
  return condition(listOf(comparisons, MAX_FILTER_CONDITIONS), (items) => ({
    kind: 'all',
    filters: items.flatMap((item) => (item === undefined ? [] : filtersOf(field, item))),
  }));
}

/** Returns the schema of `$or`: a list of filters, of which at least one must match. */
export function alternatives(schema: Schema<Filter>): Schema<unknown> {
  return condition(
    listOf(narrowing(schema, 'give it one, or leave it out'), MAX_FILTER_CONDITIONS),
    (filters) => (filters.length === 0 ? EVERYTHING : { kind: 'any', filters }),
  );
}

/**
 * Wraps the schema of a filter that selects the targets of a change, so that it cannot match too much by accident. A comparison
 * without a value, which a search would ignore, is rejected, and only `{}` may match everything. A whole field may still be null
 * or an empty list, because generated clients send unset fields that way.
 */
export function targets(filter: Schema<Filter>): Schema<Filter> {
  const checked = narrowing(filter, 'send {} if that is meant');
  return {
    ...filter,
    read: (json, place) => (json === '{}' ? EVERYTHING : checked.read(json, place.asTargetFilter())),
  };
}

/**
 * Wraps a filter schema so that a filter which matches everything is rejected. This applies only where the filter selects the
 * targets of a change.
 */
function narrowing(filter: Schema<Filter>, advice: string): Schema<Filter> {
  return {
    ...filter,
    read: (json, place) => {
      const validationErrors = place.validationErrors.length;
      const value = filter.read(json, place);
      if (value === undefined || !place.selectsTargets || place.validationErrors.length > validationErrors)
        return value;
      return isEverything(value)
        ? place.invalid(
            `${place.path} has no condition with a value, so it would match everything; ${advice}`,
          )
        : value;
    },
  };
}

function isEverything(filter: Filter): boolean {
  if (filter.kind === 'all') return filter.filters.every(isEverything);
  return filter.kind === 'any' && filter.filters.some(isEverything);
}

/**
 * Returns the schema of a filter on the entries of a map-valued field. The filter has comparisons by entry name, and each applies
 * to the field `FIELD.NAME`.
 */
export function entryConditions(field: string): Schema<FilterCondition> {
  return condition(mapOf(entryComparisons, MAX_FILTER_CONDITIONS), (entries) => ({
    kind: 'all',
    filters: [...entries].flatMap(([name, value]) =>
      comparisonsOf(value).map(
        (comparison) => ({ kind: 'field', field: `${field}.${name}`, comparison }) as const,
      ),
    ),
  }));
}

/** The condition that all listed tags are present. */
export const tagConditions = condition(listOf(text, MAX_FILTER_CONDITIONS), (tags) => ({
  kind: 'all',
  filters: tags.map(
    (value) => ({ kind: 'field', field: 'tags', comparison: { operator: '$eq', value } }) as const,
  ),
}));

/**
 * Returns the schema of a list of allowed values for a field. An empty list matches everything, because generated clients send
 * one for an unset condition.
 */
export function oneOfValues(field: string): Schema<FilterCondition> {
  return condition(listOf(text, MAX_FILTER_CONDITIONS), (value) =>
    value.length === 0 ? EVERYTHING : { kind: 'field', field, comparison: { operator: '$in', value } },
  );
}
