/** The history of another installation has no table of its own, so the other entities keep, restore and mask its rows. */
import type { Entity } from '../entity.js';
import { projectImportedHistory } from './projection.js';

export const IMPORTED_HISTORY: Entity<Record<never, never>, 'HISTORY'> = {
  projection: projectImportedHistory,
  retention: {},
  restoring: { fromState: 'The engine keeps no history.', olderRows: {} },
  export: 'Its rows are those of other entities.',
};
