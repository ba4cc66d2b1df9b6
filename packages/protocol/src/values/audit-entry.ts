/**
 * AUDIT_ENTRY (ADR 127): a gateway adds an entry to the audit log for an action that writes no other command, such as a denied
 * change or a change of a document. The sender of the command is the actor of the entry.
 */
import { DEFAULT_TENANT_ID } from '../enums.js';
import type { Infer } from '../schema/description.js';
import { command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';
import { STORED_ONLY_SINCE_8_10 } from '../schema/since.js';

/** The entities of the audit log's category ADMIN. */
export const AUDITED_IDENTITIES = [
  'AUTHORIZATION',
  'GROUP',
  'MAPPING_RULE',
  'ROLE',
  'TENANT',
  'USER',
] as const;

/**
 * The entity types of audit entries. Their indexes are stored. Clients that were generated from the published API throw on an
 * unknown type, so prefer a new `AuditedKind` to a new type in this list.
 */
export const AUDITED_ENTITIES = [
  'BATCH',
  'DECISION',
  'INCIDENT',
  'JOB',
  'PROCESS_INSTANCE',
  'RESOURCE',
  'USER_TASK',
  'VARIABLE',
  ...AUDITED_IDENTITIES,
] as const;
export type AuditedEntity = (typeof AUDITED_ENTITIES)[number];

/** The operation types of audit entries. Their indexes are stored, so only append to this list. */
export const AUDITED_OPERATIONS = [
  'ASSIGN',
  'CANCEL',
  'COMPLETE',
  'CREATE',
  'DELETE',
  'EVALUATE',
  'MIGRATE',
  'MODIFY',
  'RESOLVE',
  'RESUME',
  'SUSPEND',
  'UNASSIGN',
  'UPDATE',
  'UNKNOWN',
] as const;
export type AuditedOperation = (typeof AUDITED_OPERATIONS)[number];

export function isAuditedIdentity(entityType: AuditedEntity): boolean {
  return AUDITED_IDENTITIES.some((each) => each === entityType);
}

/**
 * Chooses the tenant for an audit entry whose entity is in none of the actor's tenants. An entry needs a tenant to be readable.
 */
export function tenantForAudit(tenantsOfActor: readonly string[]): string {
  const [first = DEFAULT_TENANT_ID] = tenantsOfActor;
  return tenantsOfActor.includes(DEFAULT_TENANT_ID) ? DEFAULT_TENANT_ID : first;
}

export const auditEntry = object((field) => ({
  entityType: field.enumeration(AUDITED_ENTITIES),
  operationType: field.enumeration(AUDITED_OPERATIONS),
  /** The key or ID of the entity, as given in the request; empty if the request gave none. */
  entityKey: field.string(''),
  /** The member, owner or assignee that the request has named. */
  relatedEntityKey: field.string(''),
  relatedEntityType: field.identifier(''),
  tenantId: field.identifier(DEFAULT_TENANT_ID),
  description: field.string(''),
  isRefused: field.boolean(false),
  /** The name of the MCP tool, if the entry is about a denied call of a process's MCP tool; otherwise empty. */
  toolName: field.identifier('', STORED_ONLY_SINCE_8_10),
}));
export type AuditEntryValue = Infer<typeof auditEntry>;

export const auditEntryIntents = {
  RECORD: command(0),
  RECORDED: event(1),
} as const;
