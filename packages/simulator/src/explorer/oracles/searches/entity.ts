/** The types that describe one kind of searchable entity to the search oracle. */
import type { Json } from '../../product.js';
import type { History } from './history.js';
import type { Item } from './item.js';

/**
 * Tests an item against one field of a filter. `filter` is the whole filter, for fields that must all match the same related
 * entity.
 */
export type Condition = (item: Item, operand: Json, filter: Item) => boolean;

/** How the items of a search are identified, filtered and sorted. */
export interface SearchRules {
  /** Together, these fields identify an item. */
  readonly id: readonly string[];
  /** The key field that breaks ties in sorting. Without it, equal items may come in any stable order. */
  readonly key?: string;
  /**
   * Custom conditions for filter fields, by name. A filter field without an entry is simply compared with the item's field of the
   * same name.
   */
  readonly conditions?: Readonly<Record<string, Condition>>;
  /** The sort fields for which null comes last in both directions. For other fields, null is the lowest value. */
  readonly nullsLast?: readonly string[];
}

export interface Entity extends SearchRules {
  readonly itemsOf: (history: History) => readonly Item[];
}

export function itemsOf(entity: Entity, history: History): readonly Item[] {
  return history.computed(entity.itemsOf);
}
