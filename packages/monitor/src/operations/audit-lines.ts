/**
 * Builds the lines of the audit log from two sources. The command log has operators' commands on instances, including pending
 * ones. The API's audit log adds rejections, and changes of identity data, cluster variables, listeners and documents.
 */
import type { AuditGroup, AuditLog, CommandLogEntry } from '@grevy/api';
import { auditWordsOf } from '@grevy/api/audit-words';
import { inPlainWords } from '@grevy/api/plain-words';
import { keyInText } from '@grevy/api/search';
import { formatCommand, formatRejectionReason } from './format-operation.js';

export interface AuditLine {
  readonly group: AuditGroup;
  readonly actor: string | undefined;
  readonly change: string;
  /**
   * The process of the affected instances. If the change concerns no process, this is the tenant, or undefined for the default
   * tenant.
   */
  readonly place: string | undefined;
  /** The key of the entity that the command was sent to. It is shown if the command has no process instance. */
  readonly key: string | null;
  readonly result: CommandLogEntry['result'];
  readonly reason: string;
}

/**
 * Builds one display line for each group of audit log entries.
 * @param entries for each group that is not in the command log, its newest audit log entry
 * @param processNames the names of the processes, keyed by process ID
 */
export function auditLinesOf(
  groups: readonly AuditGroup[],
  entries: readonly AuditLog[],
  processNames: ReadonlyMap<string, string>,
): readonly AuditLine[] {
  const entriesByKey = new Map(entries.map((entry) => [entry.auditLogKey, entry]));
  return groups.flatMap((group) => {
    const { command, auditLogKey, processDefinitionId: id } = group;
    const process = id === null ? undefined : (processNames.get(id) ?? id);
    if (command !== null) return lineOfCommand(group, command, process);
    const entry = entriesByKey.get(auditLogKey);
    return entry === undefined ? [] : lineOfEntry(group, entry, process);
  });
}

function lineOfCommand(group: AuditGroup, command: CommandLogEntry, process: string | undefined): AuditLine {
  return {
    group,
    actor: command.sentBy?.name ?? undefined,
    change: formatCommand(command),
    place: process,
    key: command.key,
    result: command.result,
    reason: formatRejectionReason(command),
  };
}

function lineOfEntry(group: AuditGroup, entry: AuditLog, process: string | undefined): AuditLine {
  const { tenantId } = entry;
  // The entity key is omitted if the line links to its instance anyway, because the key would add no information.
  const isNamed = group.processInstanceCount > 0 && keyInText(entry.entityKey) !== undefined;
  const { change, detail } = auditWordsOf(isNamed ? { ...entry, entityKey: '' } : entry);
  return {
    group,
    actor: entry.actorId ?? undefined,
    change,
    place: process ?? (tenantId === null || tenantId === '<default>' ? undefined : `Tenant ${tenantId}`),
    key: null,
    result: entry.result === 'FAIL' ? 'REJECTED' : 'DONE',
    reason: inPlainWords(detail),
  };
}
