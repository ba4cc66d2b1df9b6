/** Describes a requested change for the audit log (ADR 127). The description has ids and names, but never values. */
import {
  type Access,
  type AuditedEntity,
  type AuditedKind,
  type AuditedOperation,
  type AuditEntryValue,
  DEFAULT_TENANT_ID,
  formatAuditDescription,
  isAuditedIdentity,
  type OwnerType,
  tenantForAudit,
  withNote,
} from '@grevy/protocol';
import { MAX_AUDITED_ID_LENGTH, MAX_AUDITED_REASON_LENGTH } from '../limits.js';

export interface AuditedChange {
  readonly entityType: AuditedEntity;
  readonly operationType: AuditedOperation;
  readonly kind?: AuditedKind | undefined;
  readonly entityKey?: string | undefined;
  readonly related?: { readonly type: OwnerType; readonly id: string } | undefined;
  /** The tenant that the request names, which need not be one of the caller's. */
  readonly tenantId?: string | undefined;
  /** The name of the MCP tool, if the request has called a process as such a tool. */
  readonly toolName?: string | undefined;
  /** Further details of the request for an auditor, such as its start instructions. */
  readonly note?: string | undefined;
}

/**
 * Builds the audit entry of a change.
 * @param refusal why the change was refused; undefined if the change was made
 */
export function entryOf(change: AuditedChange, access: Access, refusal: string | undefined): AuditEntryValue {
  const { entityType, operationType, kind, related } = change;
  const entityKey = shortened(change.entityKey ?? '', MAX_AUDITED_ID_LENGTH);
  const detail = withNote(
    refusal === undefined ? entityKey : shortened(refusal, MAX_AUDITED_REASON_LENGTH),
    shortened(change.note ?? '', MAX_AUDITED_REASON_LENGTH),
  );
  return {
    entityType,
    operationType,
    entityKey,
    relatedEntityKey: shortened(related?.id ?? '', MAX_AUDITED_ID_LENGTH),
    relatedEntityType: related?.type ?? '',
    tenantId: tenantOf(change, access),
    description: formatAuditDescription({ kind, detail }),
    isRefused: refusal !== undefined,
    toolName: shortened(change.toolName ?? '', MAX_AUDITED_ID_LENGTH),
  };
}

/**
 * Returns the tenant under which an audit entry is stored. For a change of identity data, that is the default tenant. For any
 * other change, it is one of the caller's tenants, because other tenants must not learn the caller's name.
 */
function tenantOf({ entityType, tenantId }: AuditedChange, { tenants }: Access): string {
  if (tenants.kind === 'all' || isAuditedIdentity(entityType)) return DEFAULT_TENANT_ID;
  const { tenantIds } = tenants;
  return tenantId !== undefined && tenantIds.includes(tenantId) ? tenantId : tenantForAudit(tenantIds);
}

/**
 * Truncates a string, and replaces control characters (which could forge log lines) and lone surrogates (which cannot be stored).
 */
function shortened(text: string, maxLength: number): string {
  const kept = text.length > maxLength ? `${text.slice(0, maxLength - 1)}…` : text;
  return kept.replace(/[\p{Cc}\p{Cs}]/gu, '\uFFFD');
}
