/** A group of equal changes that one actor made in quick succession. The monitor shows it as one line of the audit log. */
import { listOf, object } from '../schema/composites.js';
import type { Result } from '../schema/result.js';
import { date, flag, integer, key, text } from '../schema/scalars.js';
import { nullable } from '../schema/schema.js';
import { commandLogEntry } from './command-log.js';

export const auditGroup = object({
  /** The date of the newest change. `command` and `auditLogKey` also refer to that change. */
  date,
  /**
   * The command log's entry for the newest change. It is null if that change comes from the audit log, where `auditLogKey`
   * identifies it.
   */
  command: nullable(commandLogEntry),
  auditLogKey: key,
  count: integer,
  /** Whether the group may have earlier changes that were not counted. */
  isIncomplete: flag,
  processDefinitionId: nullable(text),
  processInstanceCount: integer,
  /** The keys of the changed instances. If there are many, only those of the newest changes are listed. */
  processInstanceKeys: listOf(key),
});

export const auditGroups = object({ items: listOf(auditGroup), hasMore: flag });

export type AuditGroup = Result<typeof auditGroup>;
export type AuditGroups = Result<typeof auditGroups>;
