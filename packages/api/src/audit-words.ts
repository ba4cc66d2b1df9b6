/** An entry of the audit log in plain words, for the monitor and the command line. */
import { type AuditedKind, parseAuditDescription, RESTART_LABEL } from '@grevy/protocol/audited-kinds';
import type { AuditLog } from './resources/audit-logs.js';

export interface AuditWords {
  /** The description of the change, such as `Add user eve to role admin`. */
  readonly change: string;
  /** The reason why the change failed, or further details of the entry. It is empty if there are none. */
  readonly detail: string;
}

/** The display text of the action, for those kinds of audit entries whose operation type alone would be too vague. */
const ACTIONS: Readonly<Partial<Record<AuditedKind, string>>> = {
  'Ad-hoc activation': 'Activate elements of',
  'Conditional start': 'Evaluate conditional start events',
  'Document link': 'Create link to document',
  'History export': 'Export',
  'Job activation': 'Activate jobs',
  'Job error': 'Throw error from job',
  'Job failure': 'Fail job',
  Message: 'Send message',
  'Restored copy': 'Release restored copy',
  'Sign-in': 'Sign in',
  Signal: 'Broadcast signal',
  Timer: 'Change timer',
};

export function auditWordsOf(entry: AuditLog): AuditWords {
  const { entityType, operationType, entityKey, entityDescription } = entry;
  // An audit entry's description may begin with a keyword that gives the entry's kind. A successful change in a process instance
  // is not parsed for that keyword, because its description may be a variable name that only looks like one.
  const hasKind = entry.result === 'FAIL' || entry.processInstanceKey === null;
  const description = entityDescription ?? '';
  const { kind, detail } = hasKind
    ? parseAuditDescription(description)
    : { kind: undefined, detail: description };
  const isRestart =
    entityType === 'PROCESS_INSTANCE' && operationType === 'CREATE' && detail.startsWith(RESTART_LABEL);
  const verb = isRestart ? 'Restart' : capitalized(operationType);
  const change =
    operationType === 'UNKNOWN'
      ? ['Further changes']
      : (memberChangeOf(entry) ?? [
          (kind && ACTIONS[kind]) ?? `${verb} ${nounOf(kind ?? entityType)}`,
          entityKey,
          entry.relatedEntityKey && `for ${relatedOf(entry)}`,
          entry.inboundChannelToolName && `with the MCP tool ${entry.inboundChannelToolName}`,
        ]);
  return { change: change.filter(Boolean).join(' '), detail: detail === entityKey ? '' : detail };
}

function memberChangeOf(entry: AuditLog): readonly string[] | undefined {
  const { category, operationType, entityType, entityKey } = entry;
  if (category !== 'ADMIN') return undefined;
  if (operationType === 'ASSIGN') return ['Add', relatedOf(entry), 'to', nounOf(entityType), entityKey];
  if (operationType === 'UNASSIGN')
    return ['Remove', relatedOf(entry), 'from', nounOf(entityType), entityKey];
  return undefined;
}

function relatedOf({ relatedEntityType, relatedEntityKey }: AuditLog): string {
  return `${nounOf(relatedEntityType ?? 'USER')} ${relatedEntityKey ?? ''}`;
}

function nounOf(type: string): string {
  return type === 'BATCH' ? 'batch operation' : type.toLowerCase().replaceAll('_', ' ');
}

function capitalized(word: string): string {
  return word.charAt(0) + word.slice(1).toLowerCase();
}
