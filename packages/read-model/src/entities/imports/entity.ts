/** Assembles the entity definition of imports. */
import type { Entity } from '../entity.js';
import { projectImports } from './projection.js';
import { IMPORT_RESTORING } from './restoring.js';
import { IMPORT_RETENTION } from './retention.js';
import type { ImportTables } from './row.js';

export const IMPORTS: Entity<ImportTables, 'IMPORT'> = {
  projection: projectImports,
  retention: IMPORT_RETENTION,
  restoring: IMPORT_RESTORING,
  export: 'Its rows are those of other entities.',
};
