/**
 * A searchable resource is a list of fields. Its filter, its sort fields, its result schemas, their OpenAPI description and the
 * type of its rows all follow from that list.
 */
import { type Fields, object } from '../schema/composites.js';
import { alternatives, filter, type FilterCondition } from '../schema/filter.js';
import type { Filter } from '../schema/query.js';
import type { Result } from '../schema/result.js';
import { named, type Schema } from '../schema/schema.js';
import { type SearchRequest, searchRequest } from '../schema/search-request.js';

export interface ResourceField {
  /** The field's value in a response. Without it, the field serves only to filter or to sort. */
  readonly result?: Schema<unknown>;
  /** Restricts the field to search results or to requests by key. By default, both return the field. */
  readonly only?: 'search' | 'get';
  /** What a filter accepts for the field: a scalar such as `text` for equality alone, or comparisons. */
  readonly filter?: Schema<unknown>;
  readonly sort?: true;
}

export type ResourceFields = Readonly<Record<string, ResourceField>>;

/** The names of the schemas in the OpenAPI description. A schema without a name is written out where it is used. */
interface SchemaNames {
  readonly filter?: string;
  /** The schema name of the filters within `$or`. A resource accepts `$or` only if this name is set. */
  readonly alternative?: string;
  readonly searchResult?: string;
  /**
   * The schema name of the result of a request by key. It is needed only if that result has other fields than a search result.
   */
  readonly getResult?: string;
}

export interface Resource<F extends ResourceFields = ResourceFields> {
  readonly fields: F;
  /** The fields that a search filter accepts, except `$or`. */
  readonly filterFields: Fields;
  readonly filter: Schema<Filter>;
  readonly sortFields: readonly string[];
  readonly searchRequest: Schema<SearchRequest>;
  readonly searchResult: Schema<ResultOf<F, 'search'>>;
  /** The fields of `searchResult`, for a response that adds others. */
  readonly searchResultFields: Fields;
  readonly getResult: Schema<ResultOf<F, 'get'>>;
}

/** The names of those fields of the resource `F` whose definitions have the given `Properties`. */
export type FieldsWith<F, Properties> = {
  [Name in keyof F]: F[Name] extends Properties ? Name : never;
}[keyof F];

/**
 * The filter fields that are compared directly with the row's field of the same name. Other filter fields, such as `variables`,
 * are translated into conditions of their own.
 */
export type ComparedFields<F> = Exclude<
  FieldsWith<F, { readonly filter: unknown }>,
  FieldsWith<F, { readonly filter: Schema<FilterCondition> }>
>;

type Operation = 'search' | 'get';

export type ResultFields<F, Of extends Operation> = Exclude<
  FieldsWith<F, { readonly result: unknown }>,
  FieldsWith<F, { readonly only: Exclude<Operation, Of> }>
>;

type ResultOf<F extends ResourceFields, Of extends Operation> = {
  readonly [Name in keyof F as Name extends ResultFields<F, Of> ? Name : never]: Result<F[Name]['result']>;
};

export function resource<const F extends ResourceFields>(names: SchemaNames, fields: F): Resource<F> {
  const schemas = (schemaOf: (field: ResourceField) => Schema<unknown> | undefined): Fields =>
    Object.fromEntries(
      Object.entries(fields).flatMap(([name, field]) => {
        const schema = schemaOf(field);
        return schema === undefined ? [] : [[name, schema]];
      }),
    );
  const returnedBy = (operation: Operation) =>
    schemas(({ result, only = operation }) => (only === operation ? result : undefined));
  // The cast is safe because the type `ResultOf` selects the same fields as `returnedBy`.
  const resultOf = <Of extends Operation>(operation: Of, name: string | undefined) =>
    withName(name, object(returnedBy(operation))) as Schema<ResultOf<F, Of>>;
  const filterFields = schemas((field) => field.filter);
  const or = names.alternative !== undefined && {
    $or: alternatives(named(names.alternative, filter(filterFields))),
  };
  const wholeFilter = withName(names.filter, filter({ ...filterFields, ...or }));
  const sortFields = Object.keys(fields).filter((name) => fields[name]?.sort === true);
  return {
    fields,
    filterFields,
    filter: wholeFilter,
    sortFields,
    searchRequest: searchRequest(wholeFilter, ...sortFields),
    searchResult: resultOf('search', names.searchResult),
    searchResultFields: returnedBy('search'),
    getResult: resultOf('get', names.getResult ?? names.searchResult),
  };
}

function withName<T>(name: string | undefined, schema: Schema<T>): Schema<T> {
  return name === undefined ? schema : named(name, schema);
}
