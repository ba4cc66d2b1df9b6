/**
 * The retention rules of commands. A command that belongs to a process instance is removed with it. Other commands are removed
 * when their own retention ends.
 */
import { IN_INSTANCES, type TableRules } from '../../retention/table-rule.js';
import type { CommandTables } from './row.js';

export const COMMAND_RETENTION: TableRules<CommandTables> = {
  commands: {
    partition: 'partition',
    ofInstance: `instance ${IN_INSTANCES}`,
    trimmed: 'instance = ?1 AND +sentMs < ?2',
    // A command without a process instance expires by its own age. This includes a rejected command that refers to an instance
    // that has never existed.
    expired: 'sentMs < ?1 AND NOT EXISTS (SELECT 1 FROM processInstances i WHERE i.key = commands.instance)',
  },
};
