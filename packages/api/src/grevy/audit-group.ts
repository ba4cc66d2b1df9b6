/** Equal changes by one actor that follow one another closely: one line of the audit log in the monitor. */
import { listOf, object } from '../schema/composites.js';
import type { Result } from '../schema/result.js';
import { date, flag, integer, key, text } from '../schema/scalars.js';
import { nullable } from '../schema/schema.js';
import { commandLogEntry } from './command-log.js';

export const auditGroup = object({
  /** Of the newest change, as are `command` and `auditLogKey`. */
  date,
  /** Null if the change is an entry of the audit log. */
  command: nullable(commandLogEntry),
  auditLogKey: key,
  count: integer,
  /** The group may have earlier changes that were not counted. */
  isIncomplete: flag,
  processDefinitionId: nullable(text),
  processInstanceCount: integer,
  /** Of the newest changes, if there are many. */
  processInstanceKeys: listOf(key),
});

export const auditGroups = object({ items: listOf(auditGroup), hasMore: flag });

export type AuditGroup = Result<typeof auditGroup>;
export type AuditGroups = Result<typeof auditGroups>;
