/** Assembles the entity definition of instance notes. */
import type { Entity } from '../entity.js';
import { projectInstanceNotes } from './projection.js';
import { INSTANCE_NOTE_RESTORING } from './restoring.js';
import { INSTANCE_NOTE_RETENTION } from './retention.js';
import type { InstanceNoteTables } from './row.js';

export const INSTANCE_NOTES: Entity<InstanceNoteTables, never> = {
  projection: projectInstanceNotes,
  retention: INSTANCE_NOTE_RETENTION,
  restoring: INSTANCE_NOTE_RESTORING,
  export: 'Only the events of an instance read the notes.',
};
