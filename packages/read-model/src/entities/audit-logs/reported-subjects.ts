/**
 * Builds the audit log entries that a gateway reports in AUDIT_ENTRY records (ADR 127). Such a record has only the IDs and keys
 * from the request, so the rest is looked up in the read model.
 */
import {
  AUDITED_ENTITIES,
  AUDITED_OPERATIONS,
  type AuditedEntity,
  parseAuditDescription,
  type RecordOf,
} from '@grevy/protocol';
import type { Tables } from '../../projection/tables.js';
import { instanceOfKey, tenantOfInstance } from '../commands/command-place.js';
import { senderOf } from '../variables/authors.js';
import { storedEntityKey } from './identity-subjects.js';
import { AuditResult } from './row.js';
import { type Subject, withinInstance } from './subjects.js';

type Report = RecordOf<'AUDIT_ENTRY'>;

const PARTS_OF_INSTANCES: readonly AuditedEntity[] = [
  'PROCESS_INSTANCE',
  'INCIDENT',
  'JOB',
  'USER_TASK',
  'VARIABLE',
];

const DEFINITIONS = 'SELECT key, tenantId FROM definitions JOIN processes p ON p.id = process';

export function subjectOfReport(tables: Tables, report: Report): Subject {
  const { value } = report;
  const entityKey = value.entityKey === '' ? null : storedEntityKey(value.entityKey);
  return {
    entityType: AUDITED_ENTITIES.indexOf(value.entityType),
    operationType: AUDITED_OPERATIONS.indexOf(value.operationType),
    result: value.isRefused ? AuditResult.FAIL : AuditResult.SUCCESS,
    actor: senderOf(tables, report),
    tenantId: value.tenantId,
    entityKey,
    assignee: value.relatedEntityKey || null,
    assigneeType: value.relatedEntityType || null,
    description: value.description || null,
    ...(entityKey !== null && placeOfEntity(tables, report, entityKey)),
  };
}

/**
 * Looks up the process and the process instance that an audited entity belongs to. It returns nothing if the sender has no access
 * to their tenant.
 */
function placeOfEntity(tables: Tables, report: Report, entityKey: number | string): Subject {
  const { entityType, operationType, description, tenantId } = report.value;
  const { kind } = parseAuditDescription(description);
  if (kind === 'Cluster variable' || kind === 'Job activation') return {};
  const isCreation = entityType === 'PROCESS_INSTANCE' && operationType === 'CREATE';
  if (typeof entityKey === 'string') {
    if (!isCreation) return {};
    const latest = 'processId = ? AND tenantId = ? ORDER BY key DESC LIMIT 1';
    return ofDefinition(tables, report, latest, entityKey, tenantId);
  }
  if (isCreation || (entityType === 'RESOURCE' && kind === undefined))
    return ofDefinition(tables, report, 'key = ?', entityKey);
  if (!PARTS_OF_INSTANCES.includes(entityType)) return {};
  const instance = instanceOfKey(tables, entityKey);
  const owner = tenantOfInstance(tables, instance);
  if (owner === null || !report.authorizedTenants.includes(owner)) return {};
  return {
    tenantId: owner,
    userTask: entityType === 'USER_TASK' ? entityKey : null,
    ...withinInstance(tables, instance, entityKey),
  };
}

function ofDefinition(
  { statements }: Tables,
  { authorizedTenants }: Report,
  condition: string,
  ...parameters: readonly (number | string)[]
): Subject {
  const found = statements
    .prepared<{ key: number; tenantId: string }>(`${DEFINITIONS} WHERE ${condition}`)
    .get(...parameters);
  if (found === undefined) return {};
  const tenantId = found.tenantId;
  return authorizedTenants.includes(tenantId) ? { definition: found.key, tenantId } : {};
}
