/** Assembles the entity definition of document references. */
import type { Entity } from '../entity.js';
import { projectDocumentReferences } from './projection.js';
import { DOCUMENT_REFERENCE_RESTORING } from './restoring.js';
import { DOCUMENT_REFERENCE_RETENTION } from './retention.js';
import type { DocumentReferenceTables } from './row.js';

export const DOCUMENT_REFERENCES: Entity<DocumentReferenceTables, never> = {
  projection: projectDocumentReferences,
  retention: DOCUMENT_REFERENCE_RETENTION,
  restoring: DOCUMENT_REFERENCE_RESTORING,
  export: 'The variables contain the references.',
};
