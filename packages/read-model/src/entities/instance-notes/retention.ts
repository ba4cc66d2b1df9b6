/**
 * Retention rules: a note is removed with its process instance. The row for the sender of a signal belongs to no instance, so it
 * expires by age.
 */
import { PART_OF_INSTANCE, partitionOf, type TableRules } from '../../retention/table-rule.js';
import type { InstanceNoteTables } from './row.js';

export const INSTANCE_NOTE_RETENTION: TableRules<InstanceNoteTables> = {
  instanceNotes: {
    ...PART_OF_INSTANCE,
    trimmed: 'instance = ?1 AND notedMs < ?2',
    expired: 'notedMs < ?1 AND NOT EXISTS (SELECT 1 FROM processInstances WHERE key = instance)',
    isCheckedInParts: true,
  },
  signalSenders: { partition: partitionOf('signal'), expired: 'sentMs < ?1' },
};
