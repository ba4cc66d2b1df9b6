/** Describes where the rows of an entity may contain the value of a masked variable, and how to hide it there. */
import type { RESOURCES, RowOf } from '@grevy/api';
import type { EntityKind, Filter, Row } from '../query.js';
import type { Masking } from './masking.js';

export interface EntityMasking<Item = Row, Name extends string = string> {
  /** Removes the values of masked variables from rows. */
  maskRows(rows: readonly Item[], masking: Masking): Promise<readonly Item[]>;
  /** The searchable text fields that may contain the values of variables, because a worker or an expression has written them. */
  readonly searchedTexts: readonly Name[];
  /** Whether a caller who already knows a masked text can still find its row with an exact search (`$eq` or `$in`). */
  readonly findsExactTexts?: true;
  /** Returns the value of the key field, for rows that do not include that field. */
  keyOf?(row: Item): string;
  /** The related rows that hold the searchable texts of this entity, if the entity's own rows do not hold them. */
  readonly textsWithin?: { readonly kind: EntityKind; readonly filter: Filter };
  /**
   * The fields by which a search must not be sorted, because that could reveal a masked value. A page's cursor contains the sort
   * value, and a caller could also guess the value by forging cursors.
   */
  readonly unsortable: readonly Name[];
}

/** The masking rules of one API resource. The type allows only the field names of that resource. */
export type MaskingOf<Kind extends EntityKind> = EntityMasking<
  RowOf<Kind>,
  keyof (typeof RESOURCES)[Kind]['fields'] & string
>;

/** The masking for rows that contain no values of variables, but only ids, names from models, states and dates. */
export const WITHOUT_VALUES = {
  maskRows: <Item>(rows: readonly Item[]): Promise<readonly Item[]> => Promise.resolve(rows),
  searchedTexts: [],
  unsortable: [],
} as const;

/** Implements `maskRows` by hiding the masked values of each row's own process instance. */
export function maskByInstance<Item extends { readonly processInstanceKey: string | null }>(
  rows: readonly Item[],
  masking: Masking,
): Promise<readonly Item[]> {
  return masking.ofEach(rows, ({ processInstanceKey }) => processInstanceKey);
}
