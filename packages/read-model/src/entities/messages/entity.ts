/** Assembles the entity definition of published messages. */
import type { Entity } from '../entity.js';
import { type MessageEvents, projectMessages } from './projection.js';
import { MESSAGE_RESTORING } from './restoring.js';
import { MESSAGE_RETENTION } from './retention.js';
import type { MessageTables } from './row.js';

export const MESSAGES: Entity<MessageTables, MessageEvents> = {
  projection: projectMessages,
  retention: MESSAGE_RETENTION,
  restoring: MESSAGE_RESTORING,
  export: 'The element instances show when a message has arrived.',
};
