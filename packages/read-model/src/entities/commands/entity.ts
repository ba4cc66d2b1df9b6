/** Assembles the entity definition of the command log. */
import type { Entity } from '../entity.js';
import { projectCommands } from './projection.js';
import { COMMAND_RESTORING } from './restoring.js';
import { COMMAND_RETENTION } from './retention.js';
import type { CommandTables } from './row.js';

export const COMMANDS: Entity<CommandTables, never> = {
  projection: projectCommands,
  retention: COMMAND_RETENTION,
  restoring: COMMAND_RESTORING,
  export: 'The audit log has the commands that matter to an auditor.',
};
