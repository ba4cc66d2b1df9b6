/** A command is removed with its process instance. Other commands expire by themselves. */
import { IN_INSTANCES, type TableRules } from '../../retention/table-rule.js';
import type { CommandTables } from './row.js';

export const COMMAND_RETENTION: TableRules<CommandTables> = {
  commands: {
    partition: 'partition',
    ofInstance: `instance ${IN_INSTANCES}`,
    trimmed: 'instance = ?1 AND +sentMs < ?2',
    // A rejected command may name an instance that has never existed.
    expired: 'sentMs < ?1 AND NOT EXISTS (SELECT 1 FROM processInstances i WHERE i.key = commands.instance)',
  },
};
