/**
 * The interface that each entity of the read model implements in its folder under `entities/` (ADR 48). `Rows` has the row type
 * of each table that the entity owns.
 */
import type { EntityExport } from '../change-feed/table-export.js';
import type { MaskingOf } from '../masking/entity-masking.js';
import type { ProjectedType, ProjectionStart, Projector } from '../projection/projector.js';
import type { Tables } from '../projection/tables.js';
import type { EntityKind } from '../query.js';
import type { Restoring } from '../restoring/restoring.js';
import type { TableRules } from '../retention/table-rule.js';
import type { Searchable } from '../search/searchable.js';

export interface Entity<Rows, Types extends ProjectedType> {
  readonly projection: (tables: Tables, start: ProjectionStart) => Projector<Types>;
  readonly retention: TableRules<Rows>;
  readonly restoring: Restoring<Rows>;
  readonly export: EntityExport;
}

/**
 * An entity that the REST API can search directly, and that therefore defines its own masking. Other entities are read only
 * through queries, which do the masking themselves.
 */
export interface SearchableEntity<Kind extends EntityKind, Rows, Types extends ProjectedType>
  extends Entity<Rows, Types>, Searchable {
  readonly masking: MaskingOf<Kind>;
}
