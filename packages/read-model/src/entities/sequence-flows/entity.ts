/** Assembles the entity definition of taken sequence flows. */
import type { Entity } from '../entity.js';
import { projectSequenceFlows } from './projection.js';
import { SEQUENCE_FLOW_RESTORING } from './restoring.js';
import { SEQUENCE_FLOW_RETENTION } from './retention.js';
import type { SequenceFlowTables } from './row.js';

export const SEQUENCE_FLOWS: Entity<SequenceFlowTables, 'PROCESS_INSTANCE'> = {
  projection: projectSequenceFlows,
  retention: SEQUENCE_FLOW_RETENTION,
  restoring: SEQUENCE_FLOW_RESTORING,
  export: 'They are a column of their process instance.',
};
