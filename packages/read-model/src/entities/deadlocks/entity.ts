/** Assembles the entity definition of deadlocks. */
import { PRESENT } from '../../restoring/restoring.js';
import { partitionOf } from '../../retention/table-rule.js';
import type { Entity } from '../entity.js';
import type { DeadlockTables } from './row.js';

export const DEADLOCKS: Entity<DeadlockTables, never> = {
  projection: ({ deadlocks }) => ({ everyRecord: (record) => deadlocks.observe(record) }),
  retention: {
    deadlocks: { partition: partitionOf('scope'), kept: 'The end of its scope removes each row.' },
  },
  restoring: {
    fromState: 'A restored scope is checked when it is written, like any other.',
    olderRows: { deadlocks: PRESENT },
  },
  export: 'They are no history.',
};
