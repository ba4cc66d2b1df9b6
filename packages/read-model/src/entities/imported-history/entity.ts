/**
 * The read model entity for history that was imported from another installation. It has no tables of its own. Imported rows go
 * into the tables of other entities, and follow those entities' rules for retention, restoring and masking.
 */
import type { Entity } from '../entity.js';
import { projectImportedHistory } from './projection.js';

export const IMPORTED_HISTORY: Entity<Record<never, never>, 'HISTORY'> = {
  projection: projectImportedHistory,
  retention: {},
  restoring: { fromState: 'The engine keeps no history.', olderRows: {} },
  export: 'Its rows are those of other entities.',
};
