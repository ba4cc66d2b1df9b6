/**
 * The entity for history that was imported from another installation. It has no tables of its own. Its rows go into the tables of
 * other entities, which retain, restore and mask them.
 */
import type { Entity } from '../entity.js';
import { projectImportedHistory } from './projection.js';

export const IMPORTED_HISTORY: Entity<Record<never, never>, 'HISTORY'> = {
  projection: projectImportedHistory,
  retention: {},
  restoring: { fromState: 'The engine keeps no history.', olderRows: {} },
  export: 'Its rows are those of other entities.',
};
