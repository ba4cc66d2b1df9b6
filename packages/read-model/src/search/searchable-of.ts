/**
 * Ties the fields of an entity to its resource in `@grevy/api`. An entity does not compile until it has every field that the API
 * describes.
 */
import type { ComparedFields, FieldsWith, ResourceKind, RESOURCES, ResultFields } from '@grevy/api';
import type { Searchable } from './searchable.js';

/** The names of the fields that the entity `E` declares in the groups `Part`, such as `fields` or `hidden`. */
type NamesIn<E, Part extends keyof Searchable> = Part extends keyof E ? keyof E[Part] : never;

type MissingFields<F, E> =
  | Exclude<ResultFields<F, 'search'>, NamesIn<E, 'fields'>>
  | Exclude<ResultFields<F, 'get'>, NamesIn<E, 'fields' | 'whole'>>
  | Exclude<FieldsWith<F, { readonly sort: true }>, NamesIn<E, 'fields' | 'hidden'>>
  | Exclude<ComparedFields<F>, NamesIn<E, 'fields' | 'hidden' | 'related' | 'lists' | 'special'>>;

/** Causes a compile error if fields are missing. The error message names them in the type of `missingFields`. */
type Complete<Missing> = [Missing] extends [never] ? unknown : { readonly missingFields: Missing };

/**
 * Checks at compile time that an entity has all fields of its resource. It may have further fields for the server's own searches.
 */
export function searchableOf<Kind extends ResourceKind, E extends Searchable>(
  _kind: Kind,
  entity: E & NoInfer<Complete<MissingFields<(typeof RESOURCES)[Kind]['fields'], E>>>,
): Searchable {
  return entity;
}
