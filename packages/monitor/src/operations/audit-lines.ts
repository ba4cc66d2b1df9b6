/**
 * The lines of the audit log on the Operations page. The log of commands has what operators have done to instances, with
 * pending commands. The API's audit log adds refusals, and changes of identity data, cluster variables, listeners and documents.
 */
import type { AuditLog, CommandLogEntry } from '@grevy/api';
import { auditWordsOf } from '@grevy/api/audit-words';
import { inPlainWords } from '@grevy/protocol/plain-words';
import { groupsOf } from './command-groups.js';
import { formatCommand, formatRejectionReason } from './format-operation.js';

export interface AuditLine {
  readonly id: string;
  readonly date: string;
  readonly actor: string | undefined;
  readonly change: string;
  readonly count: number;
  readonly processInstanceKeys: readonly string[];
  /** The process of those instances; without an instance, the tenant unless it is the default one. */
  readonly place: string | undefined;
  /** What a command without an instance was sent to. */
  readonly key: string | null;
  readonly result: CommandLogEntry['result'];
  readonly reason: string;
}

export interface AuditSources {
  readonly commands: readonly CommandLogEntry[];
  /** The results of `ENTRY_FILTERS`. */
  readonly entries: readonly (readonly AuditLog[])[];
  /** By the keys of instances. */
  readonly processNames: ReadonlyMap<string, string>;
}

const ABSENT = { $exists: false };
const ADMINISTERED = [
  'AUTHORIZATION',
  'GROUP',
  'MAPPING_RULE',
  'ROLE',
  'TENANT',
  'USER',
  'RESOURCE',
  'VARIABLE',
];

export const ENTRY_FILTERS: readonly object[] = [
  { result: 'FAIL', batchOperationType: ABSENT },
  {
    result: 'SUCCESS',
    entityType: { $in: ADMINISTERED },
    processInstanceKey: ABSENT,
    resourceKey: ABSENT,
    deploymentKey: ABSENT,
  },
];

const KEYS_PER_PARTITION = 2n ** 51n;

/**
 * The newest first. Each source is cut at the limit by itself, so that many refusals do not push out the other lines.
 */
export function auditLinesOf({ commands, entries, processNames }: AuditSources): readonly AuditLine[] {
  // A refused command has an audit entry of its own.
  const listed = commands.filter(({ rejectionType }) => rejectionType !== 'FORBIDDEN');
  const listedKeys = new Set(listed.map(auditLogKeyOf));
  const processOf = ({ processInstanceKey }: CommandLogEntry) => processNames.get(processInstanceKey ?? '');
  const ofCommands = groupsOf(listed, processOf).map(
    ({ command, processInstanceKeys, count }): AuditLine => ({
      id: auditLogKeyOf(command),
      date: command.date,
      actor: command.sentBy?.name ?? undefined,
      change: formatCommand(command),
      count,
      processInstanceKeys,
      place: processOf(command),
      key: command.key,
      result: command.result,
      reason: formatRejectionReason(command),
    }),
  );
  const ofEntries = entries.flatMap((each) =>
    withRepeatsCounted(each.filter(({ auditLogKey }) => !listedKeys.has(auditLogKey)).map(lineOfEntry)),
  );
  return [...ofCommands, ...ofEntries].sort((one, other) => Date.parse(other.date) - Date.parse(one.date));
}

/** The key of a command's audit entry is made of its position. */
function auditLogKeyOf({ partitionId, position }: CommandLogEntry): string {
  return String(BigInt(partitionId) * KEYS_PER_PARTITION + BigInt(position));
}

function lineOfEntry(entry: AuditLog): AuditLine {
  const { processInstanceKey, processDefinitionId, tenantId } = entry;
  const { change, detail } = auditWordsOf(entry);
  return {
    id: entry.auditLogKey,
    date: entry.timestamp,
    actor: entry.actorId ?? undefined,
    change,
    count: 1,
    processInstanceKeys: processInstanceKey === null ? [] : [processInstanceKey],
    place:
      processDefinitionId ??
      (tenantId === null || tenantId === '<default>' ? undefined : `Tenant ${tenantId}`),
    key: null,
    result: entry.result === 'FAIL' ? 'REJECTED' : 'DONE',
    reason: inPlainWords(detail),
  };
}

function withRepeatsCounted(lines: readonly AuditLine[]): readonly AuditLine[] {
  const likeness = ({ actor, change, place, reason }: AuditLine) =>
    JSON.stringify([actor, change, place, reason]);
  const counted: AuditLine[] = [];
  for (const line of lines) {
    const last = counted.at(-1);
    if (last === undefined || likeness(last) !== likeness(line)) counted.push(line);
    else counted[counted.length - 1] = { ...last, count: last.count + 1 };
  }
  return counted;
}
